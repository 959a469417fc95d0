# Django's tasks: one transaction enqueues 2,000 tasks that do nothing, and two idle processes run them. The time runs from
# the start of the transaction until the last task has run. Each measurement has a new database on PostgreSQL. All sides
# are measured with Django's default, CONN_MAX_AGE=0, and with 60.
#   Ours is gunicorn with sync workers and a new project's middleware, and a webhooks-worker with tasks.resend=1m. That
#     worker and the order service use SQLite.
#   Celery has the same broker and its defaults: a classic queue, no publisher confirms, and early acks. It enqueues with
#     delay_on_commit, and runs with and without django-celery-results. It ignores CONN_MAX_AGE, so in place of 60 it gets
#     CELERY_DB_REUSE_MAX=1000.
#   django-tasks-db has two db_worker processes, which look for tasks every 0.1 s.
# The rate of enqueueing includes the commit, with its posts or messages. Our commit posts for at most a second, so the report
# also gives the number of tasks that it has left unposted. Ours also runs 20,000 tasks.
# Afterwards, 50 pages enqueue one task each.

round_django() {
  local -x RABBITMQ_URL=${RABBITMQ_URL%/}/django PYTHONPATH=$PWD/Sources/Django
  local order_service age other
  begin_postgresql
  manage create django
  begin_orders "sqlite:$work/django-$round.db"
  for age in 0 60; do
    measure_our_tasks "$age" 2000
    for other in celery celery-results tasks-db; do note "django.$age.$other" ours rate "$work/tasks"; done
    note "django.$age.page" ours page "$work/tasks"
    if [ "$age" = 0 ]; then
      note django.enqueue ours enqueue "$work/tasks"
      note django.unposted ours unposted "$work/tasks"
      note django.20000 yardstick rate "$work/tasks"
    fi
    measure_tasks "$age" 2000 celery
    if accepts_peer "django.$age.celery" "$work/tasks"; then
      note "django.$age.celery" yardstick rate "$work/tasks"
      note "django.$age.page" yardstick page "$work/tasks"
      [ "$age" != 0 ] || note django.enqueue yardstick enqueue "$work/tasks"
    fi
    for other in celery-results tasks-db; do
      measure_tasks "$age" 2000 "$other"
      note "django.$age.$other" yardstick rate "$work/tasks"
    done
  done
  measure_our_tasks 0 20000
  note django.20000 ours rate "$work/tasks"
  end orders
  manage delete django
}

# measure_tasks CONN_MAX_AGE TASKS SIDE ARGUMENT…: see tasks.py.
measure_tasks() {
  sql 'CREATE DATABASE django'
  run "$work/tasks" "$python/python" Tests/Benchmarks/tasks.py "$work" $$ "$postgresql" "$@"
  sql 'DROP DATABASE django'
}

measure_our_tasks() { manage forget && measure_tasks "$@" ours "$programs/webhooks-worker" "$order_service" "$(free_port)"; }
