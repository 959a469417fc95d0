import Foundation
import OrderEvents
import ServiceKit

/// A job that runs another program, here `sleep` in place of one that renders an invoice.
let invoices: WorkerProgram<Void> = WorkerProgram(service: "renderer", summary: "renders invoices") { worker in
    worker.limitPrefetch(to: 2)
    worker.onExternal(Order.Created.self, timeout: .seconds(330)) { order, _ in
        let command: [String] = ["--kill-after=10", "300", "sleep", "1"]
        let process: Process = try Process.run(URL(filePath: "/usr/bin/timeout"), arguments: command)
        process.waitUntilExit()
        let code: Int32 = process.terminationStatus
        return code == 0 ? .done("Rendered the invoice of \(order.id)") : .retry("the renderer exited with \(code)")
    }
}
