import Logging
import SMTP
import ServiceKit

/// A message that is only logged counts as done. So a worker that was started without the settings of the others would take
/// its share of the messages, and no customer would get them.
extension NotificationSettings {
    private static let emailKey: String = "notification.transport"
    private static let smsKey: String = "notification.sms.transport"
    private static let transportsWithServer: Set<String> = ["smtp", "webhook"]

    private var effectiveTransports: KeyValuePairs<String, String> {
        [Self.emailKey: onlySMS ? "webhook" : transport.rawValue, Self.smsKey: usesWebhook ? "webhook" : "log"]
    }

    func compareWithOtherWorkers(_ worker: WorkerSetup) {
        for (key, transport) in effectiveTransports { worker.compareWithOtherWorkers(key, transport) }
        worker.compareWithOtherWorkers("notification.confirm", confirm.rawValue)
        if transport == .smtp, let server = smtp.server {
            worker.compareWithOtherWorkers("smtp.url", "\(server.host):\(server.port)", isSecret: true)
        }
        if usesWebhook { worker.compareWithOtherWorkers("webhook.url", webhookURL, isSecret: true) }
        worker.checkLocalWorker = { [logger = worker.logger] other, isSupervised in
            if !isSupervised { try refuseToLogByDefault(beside: other) }
            warnIfLogging(other, logger)
        }
    }

    private func refuseToLogByDefault(beside other: LocalWorker) throws(StartError) {
        // With these values, the transport for emails decides both channels in both workers.
        if transport == .log, !hasDefaultTransport, other.settings[Self.emailKey] == "webhook" { return }
        for (key, own) in effectiveTransports where own == "log" {
            let isDefault: Bool = key == Self.emailKey ? hasDefaultTransport : hasDefaultSMSTransport
            guard isDefault, let theirs = other.settings[key], Self.transportsWithServer.contains(theirs) else {
                continue
            }
            throw StartError(
                .settings,
                "\(key): is not set, so this worker would only log its share of the messages, while the running worker with "
                    + "PID \(other.pid) sends them by \(theirs). Start it with the settings of that worker. To start it anyway, "
                    + "set \(key.uppercased().replacing(".", with: "_"))=log."
            )
        }
    }

    private func warnIfLogging(_ other: LocalWorker, _ logger: Logger) {
        for (key, own) in effectiveTransports
        where Self.transportsWithServer.contains(own) && other.settings[key] == "log" {
            logger.warning(
                "Another worker only logs its share of the messages; stop it, or start it with the settings of this one",
                metadata: ["pid": "\(other.pid)", "setting": "\(key)"]
            )
        }
    }
}
