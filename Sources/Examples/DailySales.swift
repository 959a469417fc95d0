import OrderEvents
import ServiceKit

private struct Report: EventPayload, Codable {
    static let eventType: String = "sales.report"
}

/// Sends the sum of the orders that were placed since the last report, each morning.
let dailySales: WorkerProgram<Mailer.Settings> = WorkerProgram(
    service: "sales",
    summary: "reports the sales of each day",
    migrations: [Migration("sales-1", sql: "CREATE TABLE sums (currency TEXT PRIMARY KEY, total BIGINT NOT NULL)")],
    settings: Mailer.Settings.init
) { settings, worker in
    let (mailer, database): (Mailer, Database) = (try worker.mailer(settings), worker.database)
    worker.on(Order.Created.self) { order, tx in
        try tx.execute(
            sql: """
                INSERT INTO sums (currency, total) VALUES (\(order.currency), \(order.total))
                ON CONFLICT (currency) DO UPDATE SET total = sums.total + excluded.total
                """
        )
        return .done
    }
    worker.schedule(Report(), dailyAt: "07:00")
    // After an outage, several reports can wait, and must not read the same sums.
    worker.limitPrefetch(to: 1)
    worker.onExternal(Report.self, timeout: .seconds(120), breaker: mailer.breaker) { _, context in
        let sums: [(String, Money)] = try await database.read(timeout: .seconds(5)) {
            try $0.query(sql: "SELECT currency, total FROM sums ORDER BY currency", as: (String, Money).self)
        }
        try await mailer.send(to: "owner@shop.example", subject: "Sales", text: sums.map { "\($1) \($0)\n" }.joined())
        context.store { tx in
            for (currency, total) in sums {
                try tx.execute(sql: "UPDATE sums SET total = total - \(total) WHERE currency = \(currency)")
            }
        }
        return .done
    }
}
