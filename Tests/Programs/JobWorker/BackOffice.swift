import Foundation
import OrderEvents
import ServiceKit

/// Jobs without an order: a posted export, a reminder, and a repeating report.
enum BackOffice {
    struct Export: EventPayload, Codable {
        static let eventType = "export.requested"

        /// `sleep`, `call`, `fail`, `remind`, or anything else to succeed at once.
        var action: String
        var name: String?
        var email: String?
    }

    struct Audit: EventPayload, Codable {
        static let eventType = "audit.requested"
    }

    struct Ping: EventPayload, Codable {
        static let eventType = "ping.requested"
    }

    struct Entry: EventPayload, Codable {
        static let eventType = "entry.requested"
    }

    struct Reminder: EventPayload, Codable {
        static let eventType = "jobs.reminder"
    }

    struct Report: EventPayload, Codable {
        static let eventType = "jobs.report"
    }

    /// - Parameter outage: Exports and reminders fail while this file exists.
    static func add(to worker: WorkerSetup, outage: String) {
        let isBroken: @Sendable () -> Bool = { FileManager.default.fileExists(atPath: outage) }
        worker.onExternal(Export.self, timeout: .seconds(600)) { export, context in
            let id = context.eventID
            context.store { try $0.execute(sql: "INSERT INTO jobs VALUES (\(id))") }
            switch export.action {
            case "sleep": try await Task.sleep(for: .seconds(300))
            case "call":
                FileHandle.standardError.write(Data("job calls \(id)\n".utf8))
                try await Task.sleep(for: .milliseconds(500))
            case "fail" where isBroken():
                return .retry("no archive for \(export.name ?? "the shop") at \(export.email ?? "home")")
            case "remind": context.store { try $0.schedule(Reminder(), at: .now + .seconds(86_400), key: id) }
            default: break
            }
            return .done("Exported 3 rows")
        }
        worker.onExternal(Audit.self, timeout: .seconds(10), limit: worker.rateLimit("auditor", perSecond: 0.01)) {
            _,
            _ in
            .done
        }
        worker.on(Reminder.self) { _, _ in isBroken() ? .retry("no calendar") : .done("Reminded") }
        if ProcessInfo.processInfo.environment["JOBS_MORE_TYPES"] != nil {
            worker.onExternalWithoutReceipt(Ping.self) { _, _ in .done }
            worker.on(Entry.self) { _, tx, context in
                Thread.sleep(forTimeInterval: 0.02)
                try tx.execute(sql: "INSERT INTO jobs VALUES (\(context.eventID))")
                return .done
            }
        }
        worker.on(Report.self) { _, _ in .done("Report sent") }
        worker.schedule(Report(), every: .seconds(3_000 * 86_400))
    }
}
