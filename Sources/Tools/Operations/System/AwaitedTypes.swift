import OrderEvents
import ServiceKit

/// The types of events that workers handle, and that the order service's setting `event.types` should therefore list.
package struct AwaitedTypes: Sendable {
    let client: ServiceClient

    package init(at location: SystemLocation) {
        client = ServiceClient(location).waitingForRateLimit()
    }

    /// The value of `event.types` for an order service with this environment. The program reports invalid elements.
    package static func configured(environment: [String: String]) -> [String] {
        var reader = SettingsReader(of: OrderEvents.orderService, environment: environment)
        return reader.optional("event.types", "", parse: { $0.listElements }) ?? []
    }

    /// The types of the worker with this admin address; nil if it does not respond. One in another language reports none.
    package func ofWorker(at address: String) async -> [String]? {
        await reports(at: address)?.flatMap { $0.awaited ?? [] }.filter(Self.isListable)
    }

    /// Waits up to 10 s until the order service accepts the types of these workers. `doctor` reports those that it does not.
    package func waitUntilAccepted(at addresses: [String]) async {
        var types: Set<String> = []
        for address in addresses { types.formUnion(await ofWorker(at: address) ?? []) }
        types = types.filter(ServiceRecord.isAnnounceable)
        let deadline: ContinuousClock.Instant = .now + .seconds(10)
        while !types.isEmpty, .now < deadline, (try? await Task.sleep(for: .milliseconds(50))) != nil {
            let report = try? await client.eventTypes(of: OrderEvents.orderService, timeout: .seconds(2))
            types.subtract(report?.accepted ?? [])
        }
    }

    func reports(at address: String) async -> [EventTypesReport]? {
        guard let workers = try? await client.eventTypes(of: "a worker", behind: [address], timeout: .seconds(5)) else {
            return []
        }
        return workers.isEmpty ? nil : workers.map(\.report)
    }

    /// Workers can exchange events with other names, but an order service with such a setting does not start.
    static func isListable(_ type: String) -> Bool {
        type.wholeMatch(of: /[!-~]{1,255}/) != nil && !type.contains(where: "*#,".contains)
    }
}
