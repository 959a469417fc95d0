import SystemPackage
import TestSupport

/// An earlier release, whose data is in `Releases`.
struct Release: Equatable {
    /// One release of each format, oldest first. The comments say what each format has added.
    static let all: [Release] = [
        Release(version: "1.0.0", commit: "753b093", format: 1),
        Release(version: "1.0.0", commit: "3c00dd2", format: 2),  // PostgreSQL
        Release(version: "1.0.0", commit: "34981c8", format: 3),  // Baskets and backups
        Release(version: "1.1.0", commit: "cefad8b", format: 4),  // Timers and posted events
        Release(version: "1.2.0", commit: "a2ebc72", format: 5),  // Payments and service records
        Release(version: "1.3.0", commit: "3e845a6", format: 6),  // Database ids and pending erasures
        Release(version: "1.4.0", commit: "608263c5", format: 7),  // Handler leases and job results
        Release(version: "1.5.0", commit: "e59b0a64", format: 8),  // Service leases
        Release(version: "1.6.0", commit: "61b14a38", format: 9),  // Canceled jobs
        Release(version: "1.11.0", commit: "497ee568", format: 10),  // Delayed events and periodic jobs
        Release(version: "1.12.0", commit: "5fb68383", format: 11),  // Django's table
        Release(version: "2.0.0", commit: "1664028e", format: 12),  // Parcels, job types and Django's timers
    ]

    /// The newest release, whose programs must also keep working.
    static let baseline: Release = all[all.count - 1]

    /// The first release with HTTP services. Only the data of such a service is kept.
    static let firstWithHTTPServices = Release(version: "1.10.0", commit: "0e3ed8ce", format: 9)

    let version: String
    let commit: String
    /// Rises if a release stores something new in a database, a queue or a backup.
    let format: Int

    var folder: FilePath { PackageLayout.root.appending("Tests/CompatibilityTests/Releases/\(commit)") }

    static func of(format: Int) -> Release { all[format - 1] }

    static func since(format: Int) -> [Release] { all.filter { $0.format >= format } }

    /// The releases that keep the data of a feature: those whose formats have added or migrated it, and the baseline.
    static func baseline(andFormats formats: Int...) -> [Release] {
        all.filter { formats.contains($0.format) || $0 == baseline }
    }

    /// Runs a function of `Tests/Scripts/Scenarios/compatibility.py`.
    ///
    /// The checks share their code with the recorder, and none with the programs, so they cannot change with them.
    func check(_ function: String, python: String = Scenario.systemPython) async throws {
        try await Scenario.run("compatibility", function, commit, python: python)
    }
}
