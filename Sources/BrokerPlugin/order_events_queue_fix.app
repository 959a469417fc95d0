{application, order_events_queue_fix, [
    {description, "Keeps quorum queues from losing messages at a restart"},
    {vsn, "1"},
    {modules, [order_events_queue_fix]},
    {applications, [kernel, stdlib, compiler, rabbit]},
    {broker_version_requirements, ["3.10.0", "3.11.0", "3.12.0", "3.13.0", "4.0.0", "4.1.0"]}
]}.
