import OrderEvents
import ServiceKit

/// A handler with a dead letter: no parcel service accepts more than 500 items, however often the handler tries.
///
/// `orderctl dead-letters list parcels` shows such events. After an operator has removed the cause,
/// `orderctl dead-letters replay parcels` returns them to this service.
let deadLetter = WorkerProgram(service: "parcels", summary: "orders parcels") { worker in
    worker.onExternal(Order.Created.self, timeout: .seconds(10)) { order, _ in
        order.units <= 500 ? .done("Parcel ordered") : .deadLetter("more than 500 items need a truck")
    }
}
