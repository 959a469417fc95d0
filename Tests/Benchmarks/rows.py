"""The rows of the result table: what is measured, the alternative, and the target."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Row:
    name: str
    what: str
    unit: str
    yardstick: str
    # For the ratio ours / yardstick, or for our own number if there is no yardstick.
    target: float | None
    more_is_better: bool = True


NONE = "-"
FASTAPI = "FastAPI + Redis"
FASTSTREAM = "FastStream, 2 workers"
PGBENCH = "pgbench, 32 clients"
SHORT = "our short orders"
C = "C, librabbitmq"
C_BATCH = "C, SCHED_BATCH like ours"
UNDELAYED = "the same without delay"


def scale_rows(name: str, what: str, pgbench: float | None, four: float | None) -> list[Row]:
    """The targets are for one instance compared with pgbench, and for four instances compared with one."""
    first = NONE if name.endswith(("smtp", "loyalty")) else PGBENCH + ", 4,000 products"
    title = f"{name[0]} ms: {what}"
    return [
        Row(f"scale.{name}.1", "1 instance" if first == NONE else f"{title}, 1 instance", "/s", first, pgbench),
        Row(f"scale.{name}.2", f"{title}, 2 instances", "/s", "1 instance", None),
        Row(f"scale.{name}.4", f"{title}, 4 instances", "/s", "1 instance", four),
        *(Row(f"scale.{name}.{count}.trips", "round trips per event", "", NONE, None) for count in (1, 2, 4)),
    ]


ROWS = [
    Row("cost", "processor time per order, all programs", "us", "the broker", 2, more_is_better=False),
    Row("cost.rate", "orders with complete journeys", "/s", NONE, None),
    *(
        Row(f"{name}.{program}", f"{what} per order", unit, NONE, None)
        for name, what, unit in (("cost", "processor time", "us"), ("allocations", "allocations", ""))
        for program in ("order-service", "inventory", "notification", "analytics", "up")
    ),
    Row("drain.none", "p99 of POST /orders at 150/s", "ms", NONE, None),
    Row("drain.backlog", "the same while 50,000 orders drain", "ms", NONE, 130, more_is_better=False),
    Row("drain.slowest", "response during that time", "ms", NONE, None),
    Row("drain.time", "until the backlog is gone", "s", NONE, None),
    *(
        Row(f"join.{milliseconds}", f"jobs of {milliseconds} ms, three workers join one", "/s", "one worker", 3.6)
        for milliseconds in (50, 1000, 10000)
    ),
    *(
        Row(f"flaky.{service}.{workers}.{share}", f"{service} x {workers}, {share}% fail", "/s", "none fail", goal)
        for service in ("webhooks", "notification")
        for workers in (1, 3)
        for share, goal in ((10, 0.8), (30, 0.6))
    ),
    *(Row(f"jobs.{count}", f"Python jobs, gunicorn -w {count}", "/s", f"Celery -c {count}", 1) for count in (1, 2, 4)),
    *(
        Row(f"jobs.{count}.cpu", f"the worker's processor time per job, -w {count}", "us", "the handler", 1, False)
        for count in (1, 2, 4)
    ),
    Row("jobs.beside", "posted jobs, five further HTTP services", "/s", "no further one", 0.9),
    Row("jobs.burst", "a job behind 20,000 other events", "ms", NONE, 1000, more_is_better=False),
    *(Row(f"jobs.{milliseconds}ms", "jobs that sleep, gunicorn -w 4", "/s", NONE, None) for milliseconds in (5, 100, 2000)),
    *(
        Row(f"django.{age}.{peer}", f"2,000 Django tasks, {settings}", "/s", name, None if age else goal)
        for age, settings in ((0, "default settings"), (60, "CONN_MAX_AGE=60"))
        for peer, name, goal in (
            ("celery-results", "Celery, django-celery-results", 2),
            ("tasks-db", "django-tasks-db", 2),
            ("celery", "Celery, no results", 0.6),
        )
    ),
    Row("django.enqueue", "enqueue 2,000 Django tasks and commit", "/s", "Celery, no results", 2),
    *(
        Row(f"django.{age}.page", f"a page with one task, CONN_MAX_AGE={age}", "ms", "Celery, no results", None, False)
        for age in (0, 60)
    ),
    Row("django.unposted", "tasks that this commit left to tasks.resend", "", NONE, None),
    Row("django.20000", "20,000 Django tasks, default settings", "/s", "2,000 tasks", 0.9),
    Row("reserved", "orders until all effects, with order.reserved", "/s", "without it", 0.75),
    Row("http", "POST /orders, durable, 32 connections", "/s", FASTAPI, None),
    Row("http.tuned", "the same", "/s", FASTAPI + ", 2 processes, tuned", None),
    Row("http.p99", "our p99, their p50", "ms", FASTAPI, None, more_is_better=False),
    Row("http.tuned.p99", "our p99, their p50", "ms", FASTAPI + ", 2 processes, tuned", None, more_is_better=False),
    Row("http.baskets", "POST /orders, baskets of 10 lines", "/s", SHORT, None),
    Row("ceiling", "publish with confirms, to nowhere", "/s", C, None),
    Row("ceiling.cpu", "processor time of the client per message", "us", C, None, more_is_better=False),
    Row("ceiling.batch", "the same", "/s", C_BATCH, None),
    Row("ceiling.batch.cpu", "processor time of the client per message", "us", C_BATCH, None, more_is_better=False),
    Row("publish.queue", "publish with confirms, one quorum queue", "/s", C, 0.95),
    Row("publish.queue.cpu", "processor time of the client per message", "us", C, None, more_is_better=False),
    Row("publish.queue.batch", "the same", "/s", C_BATCH, None),
    Row("publish.queue.batch.cpu", "processor time of the client per message", "us", C_BATCH, None, more_is_better=False),
    Row("publish.fanout", "publish with confirms, three quorum queues", "/s", C, 0.95),
    Row("publish.fanout.cpu", "processor time of the client per message", "us", C, None, more_is_better=False),
    Row("publish.fanout.batch", "the same", "/s", C_BATCH, None),
    Row("publish.fanout.batch.cpu", "processor time of the client per message", "us", C_BATCH, None, more_is_better=False),
    Row("consume", "drain through Worker, prefetch 500, no-op", "/s", C, None),
    Row("consume.cpu", "processor time of the client per message", "us", C, None, more_is_better=False),
    Row("consume.batch", "the same", "/s", C_BATCH, None),
    Row("consume.batch.cpu", "processor time of the client per message", "us", C_BATCH, None, more_is_better=False),
    Row("flow", "orders until both effects, 1000 in flight", "/s", C + ", no HTTP, no database", None),
    Row("flow.faststream", "the same", "/s", FASTSTREAM, None),
    Row("flow.faststream.tuned", "the same", "/s", FASTSTREAM + ", 2 processes, tuned", None),
    Row("flow.baskets", "baskets of 10 lines until both effects", "/s", SHORT, None),
    Row("flow.p50", "500 orders/s, until both effects are stored", "ms", NONE, 10, more_is_better=False),
    Row("flow.p99", "500 orders/s, until both effects are stored", "ms", NONE, 40, more_is_better=False),
    Row("flow.most", "maximum orders/s until both effects, 1000 in flight", "/s", NONE, None),
    Row("flow.busy", "80% of that: p99 until both effects", "ms", NONE, 250, more_is_better=False),
    Row("hour.p50", "300 orders/s for an hour, until both effects", "ms", NONE, None, more_is_better=False),
    Row("hour.p99", "300 orders/s for an hour, until both effects", "ms", NONE, None, more_is_better=False),
    Row("sqlite", "drain, stock down and event id in SQLite", "/s", "pika, one transaction per event", 5),
    Row("postgresql.http", "POST /orders on PostgreSQL, 32 connections", "/s", PGBENCH, 1),
    Row("postgresql.drain", "drain the inventory queue on PostgreSQL", "/s", PGBENCH, 1),
    *scale_rows("1ms.inventory.many", "inventory, 4,000 products", 2, 1),
    *scale_rows("1ms.inventory.one", "inventory, one product", 2, 1),
    *scale_rows("1ms.inventory.baskets", "inventory, baskets of 10 lines", None, None),
    *scale_rows("1ms.analytics", "analytics", 2, 1),
    *scale_rows("1ms.notification", "notification", 2, 1),
    *scale_rows("1ms.smtp", "notification, 50 ms per email", None, 3),
    *scale_rows("5ms.inventory.many", "inventory, 4,000 products", None, None),
    *scale_rows("5ms.analytics", "analytics", None, None),
    *scale_rows("5ms.notification", "notification", None, None),
    *scale_rows("5ms.loyalty", "loyalty", None, 3),
    Row("scale.1ms.http", "1 ms: POST /orders with idempotency keys", "/s", UNDELAYED, 0.5),
    Row("scale.1ms.http.complete", "complete journeys", "/s", UNDELAYED, 0.5),
    Row("scale.1ms.http.behind", "incomplete journeys at the end", "orders", UNDELAYED, None),
    Row("scale.1ms.http.behind_ms", "age of the oldest one", "ms", UNDELAYED, None),
    Row("scale.1ms.http.trips", "round trips per order, all four programs", "", UNDELAYED, None),
    Row("memory.order-service", "resident, idle", "MB", NONE, None),
    Row("memory.order-service.anonymous", "idle", "MB", NONE, None),
    Row("memory.order-service.peak", "resident, maximum", "MB", NONE, 100, more_is_better=False),
    Row("memory.inventory", "resident, idle", "MB", NONE, None),
    Row("memory.inventory.anonymous", "idle", "MB", NONE, None),
    Row("memory.inventory.full", "resident, maximum with 1,000,000 events in the queue", "MB", NONE, 100, more_is_better=False),
    Row("memory.inventory.full.anonymous", "after 50,000 of these events", "MB", NONE, None),
    Row("memory.notification", "resident, idle", "MB", NONE, None),
    Row("memory.notification.anonymous", "idle", "MB", NONE, None),
    Row("memory.analytics", "resident, idle", "MB", NONE, None),
    Row("memory.analytics.anonymous", "idle", "MB", NONE, None),
    Row("start.order-service", "exec to ready", "ms", NONE, 250, more_is_better=False),
    Row("start.inventory", "exec to ready", "ms", NONE, 150, more_is_better=False),
    Row("start.notification", "exec to ready", "ms", NONE, 150, more_is_better=False),
    Row("start.analytics", "exec to ready", "ms", NONE, 150, more_is_better=False),
    Row("lines.time", "2,000 lines: time per order until all effects", "ms", "200 lines", 10, more_is_better=False),
    *(
        Row(f"lines.{program}.{name}", f"2,000 lines: {program}, {what}", unit, "200 lines", 10, more_is_better=False)
        for name, what, unit in (("cpu", "processor time per order", "ms"), ("peak", "maximum resident", "MB"))
        for program in ("order-service", "inventory", "notification", "analytics")
    ),
    Row("timers.idle.cpu", "with 1,000,000 waiting timers, of one core", "%", NONE, 1, more_is_better=False),
    Row("timers.idle.memory", "with 1,000,000 waiting timers, resident", "MB", NONE, 100, more_is_better=False),
    Row("timers.orders", "drain orders with 1,000,000 waiting timers", "/s", "no waiting timers", 0.9),
    Row("timers.due", "drain 100,000 due timers", "/s", NONE, None),
    Row("timers.limit", "calls of four instances with a limit of 20", "/s", NONE, 19),
    Row("timers.limit.second", "calls in the busiest second", "", NONE, None),
    Row("batch.rate", "events accepted in batches", "/s", "single requests", 20),
    Row("batch.published", "events published from batches", "/s", "single requests", None),
    Row("batch.cpu", "batches: the order service's time per event", "µs", "single requests", None),
    Row("batch.order.p99", "POST /orders during batches, p99", "ms", "during single requests", None),
    Row("export.day.time", "1,000,000 orders: export of one day", "ms", "100,000 orders", 1.25, more_is_better=False),
    Row("export.all.rate", "1,000,000 orders: full export", "/s", "100,000 orders", None),
    *(
        Row(f"export.all.{name}", f"full export: {name}, maximum resident", "MB", "100,000 orders", 1.25, False)
        for name in ("orderctl", "order-service")
    ),
    Row("customers.time", "1,000,000 customers: exec to ready", "ms", "100,000 customers", 10, more_is_better=False),
    Row("customers.peak", "1,000,000 customers: maximum resident", "MB", "100,000 customers", 10, more_is_better=False),
]
