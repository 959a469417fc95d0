"""The deliberate differences from the baseline release.

Each entry is a line that a failing check has printed. Above it, name its upgrade step in Releases.md. A new baseline
starts with empty lists.
"""

CHANGES = {
    "commands": [],
    "declarations": [],
    # "Workers' metrics"
    "behavior": [
        f"/metrics/{program}/worker_{metric} was '{labels}', is '{labels} type'"
        for program in ["analytics", "inventory", "notification", "order-service"]
        for metric, labels in [
            ("events_total", "counter outcome service"),
            ("handle_seconds", "histogram service"),
            ("suspects_total", "counter outcome service"),
            ("timers_sent_total", "counter service"),
        ]
        if (program, metric) != ("order-service", "timers_sent_total")
    ],
    "baskets": [],
}


def assert_deliberate(check, found):
    """Also fails for an entry that no longer occurs, so that the lists stay exact."""
    expected = CHANGES[check]
    problems = [line for line in sorted(found) if line not in expected]
    problems += [f"listed in changes.py, but not found: {line}" for line in expected if line not in found]
    assert not problems, "\n".join(problems)
