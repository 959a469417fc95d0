import FoundationEssentials
import SystemPackage
import TestSupport

/// An earlier release, whose fixtures are in `Releases`.
struct Release {
    /// The releases that `Tests/Scripts/Scenarios/record.py` has recorded.
    static let recorded = [Release(name: "3c00dd2")] + withBackups
    /// The releases that have baskets and backups.
    static let withBackups = [Release(name: "34981c8")] + withTimers
    /// The releases that also have timers and posted events.
    static let withTimers: [Release] = [Release(name: "cefad8b")] + withPayments
    /// The releases that also have payments and service records.
    static let withPayments: [Release] = [Release(name: "a2ebc72")] + withErasures
    /// The releases that also have database ids and pending erasures.
    static let withErasures: [Release] = [Release(name: "3e845a6")] + withJobResults
    /// The releases that also have handler leases and job results. The core leaves out 1.5.0, which has the tables of 1.8.0.
    static let withJobResults: [Release] =
        [Release(name: "608263c5")] + (isCore ? [] : [Release(name: "e59b0a64")]) + withCanceledJobs
    /// The releases that also have canceled jobs, and job ids in pending erasures. The core has only the newest, for the same reason.
    static let withCanceledJobs: [Release] =
        (isCore ? [] : [Release(name: "61b14a38"), Release(name: "5c6ce64a")]) + [Release(name: "80577662")]

    fileprivate static let isCore: Bool = ProcessInfo.processInfo.environment["TEST_SUITES"] == "core"

    let name: String

    var folder: FilePath { PackageLayout.root.appending("Tests/CompatibilityTests/Releases/\(name)") }

    /// Runs a function of `Tests/Scripts/Scenarios/compatibility.py`.
    ///
    /// The checks share their code with the recorder, and none with the programs, so they cannot change with them.
    func check(_ function: String) async throws {
        try await Scenario.run("compatibility", function, name)
    }
}

extension [Release] {
    /// Each release was checked against the earlier ones, so the newest has the behavior of all that are in between.
    var oldestAndNewest: [Release] { Array(prefix(1)) + suffix(1) }

    /// To save time, the core leaves out 1.4.0, whose tables are those of 1.6.0 without `service_leases`.
    var fewerInCore: [Release] {
        Release.isCore ? filter { $0.name != "608263c5" } : self
    }
}
