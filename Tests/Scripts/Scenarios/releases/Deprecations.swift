import OrderEvents
import ServiceKit

func handlers(_ worker: WorkerSetup) {
    worker.on(OrderCreated.self) { _, _ in .done }  // expected-warning {{use Order.Created}}
    worker.on(InventoryRejected.self) { _, _ in .done }  // expected-warning {{use Order.Rejected}}
    worker.onExternal(Order.Created.self) { _, _ in .done }  // expected-warning {{onExternalWithoutReceipt}}
    worker.onExternal(Order.Created.self, timeout: .seconds(1)) { _, _ in .done }
}

func statements(_ tx: Transaction, name: String) throws {
    try tx.execute("SELECT '\(name)'")  // expected-warning {{use execute(sql:)}}
    try tx.execute(unsafeSQL: "SELECT $1", [.text(name)])
    try tx.enqueue("SELECT '\(name)'")  // expected-warning {{use enqueue(sql:)}}
    try tx.enqueue(unsafeSQL: "SELECT $1", [.text(name)])
    _ = try tx.query("SELECT '\(name)'")  // expected-warning {{use query(sql:)}}
    _ = try tx.query(unsafeSQL: "SELECT $1", [.text(name)])
    _ = try tx.queryOne("SELECT '\(name)'")  // expected-warning {{use queryOne(sql:)}}
    _ = try tx.queryOne(unsafeSQL: "SELECT $1", [.text(name)])
}
