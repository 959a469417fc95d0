import Curl
import OrderEvents
import ServiceKit

extension ServiceClient {
    /// The services that workers have announced. A retired one has no record.
    func services(timeout: Duration) async throws(CommandError) -> [(name: String, record: ServiceRecord?)] {
        let response = try await send("GET", "/services", timeout: timeout)
        if response.status == 404 { try await checkAddress(of: OrderEvents.orderService) }
        guard response.status == 200, let entries = (try? JSONValue(response.body))?.object?["services"]?.array else {
            throw Self.error(response, from: OrderEvents.orderService)
        }
        return entries.compactMap { entry in
            entry.object?["name"]?.string.map { ($0, ServiceRecord(entry.object?["record"])) }
        }
    }

    func retire(_ service: String) async throws(CommandError) {
        let response = try await send("DELETE", "/services/\(service.percentEncoded)")
        guard response.status == 204 else { throw Self.error(response, from: OrderEvents.orderService) }
    }
}
