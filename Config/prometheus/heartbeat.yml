# An alert that fires for as long as Prometheus works, so that an outside service can report when it stops. It has its own
# file, because an Alertmanager without the route `heartbeat` of alertmanager.yml would send it to a person.
groups:
  - name: order-events-heartbeat
    rules:
      - alert: Heartbeat
        # Unlike `vector(1)`, this also ends when the disk is full.
        expr: group(last_over_time(up[1m]))
        annotations:
          summary: 'Prometheus is running and stores metrics'
