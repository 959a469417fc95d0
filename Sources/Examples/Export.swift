import OrderEvents
import ServiceKit

private struct Export: EventPayload, Codable {
    static let eventType: String = "export.requested"

    /// How long the export takes.
    var seconds: Int?
    /// Makes the first attempt fail.
    var locked: Bool?
}

/// A job that a client requests with `POST /events`. The guide *Jobs* uses it, so it only pretends to export.
let exports: WorkerProgram<Void> = WorkerProgram(service: "exports", summary: "exports orders") { worker in
    worker.onExternal(Export.self, timeout: .seconds(900)) { export, context in
        if export.locked == true, context.attempt == 1 { return .retry("the archive is locked", after: .seconds(600)) }
        try await Task.sleep(for: .seconds(min(export.seconds ?? 0, 900)))
        return .done("Exported \(context.subject ?? "everything")")
    }
}
