import BrokerNode
import FoundationEssentials
package import Operations
import OrderEvents
import ServiceKit
import SystemPackage

/// Checks the settings files that `up` would use, for `orderctl check`. It plans a system in a temporary directory, and starts none.
package enum SettingsCheck {
    /// What stands in for a secret that a build server does not have, by the key of the problem that its absence causes.
    private static let placeholders: [String: (key: String, value: String)] = [
        "endpoint.secret": ("endpoint.secret", "whsec_" + String(repeating: "A", count: 32)),
        "endpoint.secret.file": ("endpoint.secret", "whsec_" + String(repeating: "A", count: 32)),
        "shipping.manual": ("carrier.url", "https://carrier.invalid"),
        "smtp.url": ("smtp.url", "smtps://mail.invalid"),
        "smtp.user": ("smtp.password", "placeholder"),
        "webhook.url": ("webhook.url", "https://gateway.invalid"),
        "webhook.secret": ("webhook.secret", "placeholder"),
    ]

    /// - Parameter programs: Workers in other folders, as for `up`.
    package static func findings(programs: [String]) async throws -> [Finding] {
        let environment = ProcessInfo.processInfo.environment
        let directory = FilePath(URL.temporaryDirectory.path).appending("orderctl-check-\(UUIDv7.next())")
        try PrivateFile.createDirectory(directory)
        defer { try? FileManager.default.removeItem(atPath: directory.string) }
        let folder: ProgramFolder = try await UpPlan.folder(adding: programs, environment: environment)
        var plan: UpPlan
        do {
            plan = try UpPlan(
                in: directory,
                workers: [:],
                programs: folder,
                environment: environment,
                current: .current
            )
        } catch let error as SettingsError {
            return error.problems.map { Finding(check: "orderctl", state: .problem, detail: $0) }
        }
        plan.connectClients(reading: await plan.variablesOfFurtherWorkers())
        let secrets: [String: [String: String]] = try await missingSecrets(plan, environment: environment)
        let variables = secrets.mapValues { secrets in
            secrets.reduce(into: ["LOG_FORMAT": "json", "LOG_LEVEL": "warning"]) {
                $0[SettingsSources.variable(of: $1.key)] = $1.value
            }
        }
        let files: [Finding] =
            SettingsFileChecks.problems(in: plan.configuration)
            .map { Finding(check: "settings file", state: .problem, detail: $0) }
            + (folder.httpServices(in: plan.configuration).possibleWebhooks + plan.ignoredSettings())
            .map { Finding(check: "settings file", state: .warning, detail: $0) }
        return try await files
            + plan.settingsReports(environment: environment, adding: variables)
            .flatMap { findings(in: $0, without: secrets[$0.program, default: [:]].keys.sorted()) }
    }

    /// The placeholders that each program needs, by their keys. A secret that is in a settings file is checked as it is.
    private static func missingSecrets(
        _ plan: UpPlan,
        environment: [String: String]
    ) async throws -> [String: [String: String]] {
        try await plan.settingsReports(environment: environment)
            .reduce(into: [:]) { secrets, report in
                let file = SettingsReader(
                    of: report.program,
                    environment: ["CONFIG_DIRECTORY": plan.configuration.string]
                )
                let needed = report.problems.compactMap { placeholders[String($0.prefix { $0 != ":" })] }
                secrets[report.program] = Dictionary(needed.filter { !file.isSet($0.key) }.map { ($0, $1) }) { $1 }
            }
    }

    private static func findings(in report: UpPlan.SettingsReport, without secrets: [String]) -> [Finding] {
        // The further lines of a problem only point at a position in the value.
        let found: [Finding] =
            report.problems.map {
                Finding(check: report.program, state: .problem, detail: String($0.prefix { $0 != "\n" }))
            }
            + report.warnings.map { Finding(check: report.program, state: .warning, detail: $0) }
        let valid: String = secrets.isEmpty ? "valid" : "valid; not checked: \(secrets.joined(separator: ", "))"
        return found.isEmpty ? [Finding(check: report.program, state: .ok, detail: valid)] : found
    }
}
