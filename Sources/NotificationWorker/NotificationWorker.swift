import OrderEvents
import ServiceKit

@main
enum NotificationWorker {
    static func main() async {
        if CommandLine.arguments.count == 3, CommandLine.arguments[1] == "render" {
            await program.main(command: { settings, logger in
                try MessageRequest.render(
                    file: CommandLine.arguments[2],
                    with: MessageComposer(settings, logger: logger)
                )
            })
        }
        await program.main(checkingFiles: { settings, logger in
            _ = try MessageComposer(settings, logger: logger)
            if settings.usesWebhook { _ = try WebhookBody(directory: settings.templates) }
        })
    }

    static let program = WorkerProgram(
        service: "notification",
        summary: "sends emails and text messages about orders",
        migrations: NotificationClaims.migrations,
        settings: NotificationSettings.init(reading:)
    ) { settings, worker in
        settings.compareWithOtherWorkers(worker)
        let composer = try MessageComposer(settings, logger: worker.logger)
        let outlets = try Outlets(settings, worker: worker)
        worker.health.register("transport") { outlets.health }
        let notifier = Notifier(
            composer: composer,
            outlets: outlets,
            claims: NotificationClaims(database: worker.database),
            confirms: settings.confirm,
            databaseGuard: worker.databaseGuard,
            logger: worker.logger,
            metrics: worker.metrics
        )
        let resend = ResendRoute(
            composer: composer,
            templates: settings.templates,
            confirms: settings.confirm,
            outlets: outlets,
            database: worker.database,
            logger: worker.logger
        )
        resend.add(to: worker.routes)
        worker.expireOrders(in: "notification_claims", id: "event_id")
        worker.expireOrders(in: "notification_closings", id: "order_id")
        worker.expireOrders(in: "notification_orders", id: "order_id")
        worker.expireOrders(in: "notification_skips", id: "event_id")
        func notify<Event: EventPayload>(on type: Event.Type, _ wrap: @escaping @Sendable (Event) -> CustomerEvent) {
            worker.onExternalWithoutReceipt(type, limits: outlets.limits, takesBatches: outlets.takesBatches) {
                await notifier.notify(about: $0.map(wrap), $1)
            }
        }
        notify(on: Order.Created.self) { .created($0) }
        notify(on: Order.Reserved.self) { .reserved($0) }
        notify(on: Order.Rejected.self) { .rejected($0) }
        notify(on: Order.Canceled.self) { .canceled($0) }
        notify(on: Order.Shipped.self) { .shipped($0) }
        if settings.confirm == .created { worker.markOptional(Order.Reserved.self) }
    }
}
