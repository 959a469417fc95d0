import TestSupport
import Testing

@Suite("Upgrading from an earlier release", .serialized, .broker, .tags(.core, .postgreSQL, .long))
struct UpgradeTests {
    @Test("responses, events, metrics, templates, filters and the README's service work as in the baseline")
    func behavior() async throws {
        try await Scenario.run("compatibility", "same_behavior")
    }

    @Test("baskets, cancellations and erasures work as in the baseline")
    func baskets() async throws {
        try await Scenario.run("compatibility", "same_baskets")
    }

    @Test(
        "orders, idempotency keys, the backlog and dead letters are kept",
        arguments: Release.since(format: 2)
    )
    func data(release: Release) async throws {
        try await release.check("data")
    }

    @Test(
        "a backup is restored with its orders, stock, dead letters and backlog",
        arguments: Release.since(format: 3)
    )
    func backup(release: Release) async throws {
        try await release.check("backup")
    }

    @Test(
        "waiting timers and posted events survive an upgrade and a restore",
        arguments: Release.baseline(andFormats: 4, 5)
    )
    func timers(release: Release) async throws {
        try await release.check("timers_and_posted_events")
    }

    @Test(
        "payments and service records survive an upgrade and a restore",
        arguments: Release.baseline(andFormats: 5, 6)
    )
    func payments(release: Release) async throws {
        try await release.check("payments_and_services")
    }

    @Test(
        "database ids and pending erasures survive an upgrade and a restore",
        arguments: Release.baseline(andFormats: 6)
    )
    func erasures(release: Release) async throws {
        try await release.check("pending_erasures")
    }

    @Test("job results and leases survive an upgrade and a restore", arguments: Release.baseline(andFormats: 7, 8))
    func jobResults(release: Release) async throws {
        try await release.check("job_results_and_leases")
    }

    @Test(
        "canceled jobs and the jobs of pending erasures survive an upgrade and a restore",
        arguments: Release.baseline(andFormats: 9)
    )
    func canceledJobs(release: Release) async throws {
        try await release.check("canceled_jobs")
    }

    @Test("the timer and the dead letter of an HTTP service survive an upgrade and a restore")
    func httpService() async throws {
        try await Release.firstWithHTTPServices.check("http_service")
    }

    @Test(
        "waiting and canceled delayed events and a schedule survive an upgrade and a restore",
        arguments: Release.baseline(andFormats: 10)
    )
    func delayedEvents(release: Release) async throws {
        try await release.check("http_service")
    }

    @Test(
        "a queued job of a removed type becomes a dead letter after an upgrade and a restore",
        arguments: Release.baseline(andFormats: 12)
    )
    func removedTypes(release: Release) async throws {
        try await release.check("removed_types")
    }

    @Test(
        "no order changes its status or its sums by an upgrade or a restore, and the audit is clean",
        arguments: Release.baseline(andFormats: 11, 12)
    )
    func orderStatuses(release: Release) async throws {
        try await release.check("order_statuses")
    }

    @Test(
        "Django's tasks keep their results, and the unfinished ones run",
        arguments: Release.baseline(andFormats: 11, 12)
    )
    func djangoTasks(release: Release) async throws {
        try await release.check("django_tasks", python: Scenario.pythonWithPackages)
    }

    @Test("the sums of odd amounts stay after an upgrade and a restore, and the audit accepts them")
    func oddAmounts() async throws {
        try await Release.of(format: 5).check("odd_amounts")
    }

    @Test("the databases of the first release, which had only SQLite, are migrated", .sqliteOnly)
    func firstFormat() async throws {
        try await Release.of(format: 1).check("first_format")
    }

    @Test("old orders have a status and can be canceled, and a replay corrects the old revenue")
    func oldOrders() async throws {
        try await Release.of(format: 2).check("old_orders")
    }

    @Test("orders whose events and journeys have expired are unknown, and canceling undoes only what was done")
    func expiredOrders() async throws {
        try await Release.of(format: 2).check("expired_orders")
    }
}
