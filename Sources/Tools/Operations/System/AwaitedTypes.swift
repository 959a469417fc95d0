import BrokerNode
import Curl
import OrderEvents
import RabbitMQ
import ServiceKit

/// The types of events that workers handle, and that the order service's setting `event.types` should therefore list.
package struct AwaitedTypes: Sendable {
    private let client: ServiceClient

    package init(at location: SystemLocation) {
        client = ServiceClient(location)
    }

    /// The value of `event.types` for an order service with this environment. The program reports invalid elements.
    package static func configured(environment: [String: String]) -> [String] {
        var reader = SettingsReader(of: Topology.orderServiceName, environment: environment)
        return reader.optional("event.types", "", parse: list) ?? []
    }

    static func list(_ text: String) -> [String] {
        text.split { $0 == "," || $0 == " " }.map(String.init)
    }

    /// The types of the worker with this admin address; nil if it does not respond. Earlier releases report none.
    package func ofWorker(at address: String) async -> [String]? {
        guard let response = await get(address) else { return nil }
        return Self.member("awaited", of: response).filter(Self.isListable)
    }

    /// The types that a service without workers had at its last start. Empty if it has no database that can be read.
    package static func ofStoppedService(_ service: String, inDirectory directory: String) async -> [String] {
        guard let snapshot = try? SystemData(directory: directory).snapshot(of: service),
            (try? snapshot.hasData()) == true, let database = try? Database.open(snapshot.location, migrations: [])
        else { return [] }
        defer { database.close() }
        let handled = try? await database.read(timeout: .seconds(10)) {
            try $0.query(sql: "SELECT type FROM event_subscriptions", as: String.self)
        }
        return Subscriptions(service: service, handled: handled ?? [], optional: []).awaited.filter(isListable)
    }

    /// Names each of these services whose workers wait for a type that the order service does not list.
    package func findings(for services: [String]) async -> [Finding] {
        await findings(for: services, records: [:], consumers: [])
    }

    /// - Parameter consumers: They add the workers of earlier releases whose admin address is unknown.
    func findings(
        for services: [String],
        records: [String: ServiceRecord],
        consumers: [BrokerFacts.Consumer]
    ) async -> [Finding] {
        var awaited: [String: Set<String>] = records.mapValues { Set($0.awaited) }
        for consumer in consumers { awaited[consumer.queue, default: []].formUnion(consumer.awaitedTypes) }
        for service in services {
            for address in client.addresses(of: service) {
                awaited[service, default: []].formUnion(await ofWorker(at: address) ?? [])
            }
        }
        awaited = awaited.mapValues { $0.filter(Self.isListable) }.filter { !$0.value.isEmpty }
        // Another check reports an order service that does not respond.
        guard !awaited.isEmpty, let response = await get(client.location.orderService) else { return [] }
        guard [200, 404].contains(response.status) else {
            let detail = "not compared with the workers' types: the order service returned \(response.status)"
            return [.warning("event.types", detail, "export ORDER_SERVICE_KEY=…  # a key with the scope admin")]
        }
        let listed = Self.member("listed", of: response)
        let all = awaited.values.reduce(Set(listed)) { $0.union($1) }.sorted().joined(separator: ",")
        let remedy =
            "export EVENT_TYPES=\(all.shellQuoted)  # or set event.types in order-service.yaml; then restart "
            + (client.location.isUp ? "`orderctl up`" : "each order service")
        return awaited.sorted { $0.key < $1.key }
            .compactMap { service, types in
                let missing = types.subtracting(listed).sorted()
                guard !missing.isEmpty else { return nil }
                let hints: [String] = missing.compactMap { intendedEventType(for: $0, among: listed) }
                    .map { " (did you mean \($0)?)" }
                // Other types still arrive if a worker publishes them, but they are not accepted or kept.
                return Finding(
                    check: service,
                    state: missing.contains(Order.Reserved.eventType) ? .problem : .warning,
                    detail: "waits for \(missing.joined(separator: ", ")), which event.types does not list"
                        + hints.joined(),
                    remedy: remedy
                )
            }
    }

    private func get(_ address: String) async -> HTTPResponse? {
        await client.response(to: "/event-types", at: address, timeout: .seconds(5))
    }

    private static func member(_ name: String, of response: HTTPResponse) -> [String] {
        (try? JSONValue(response.body))?.object?[name]?.array?.compactMap(\.string) ?? []
    }

    /// Workers can exchange events with other names, but an order service with such a setting does not start.
    private static func isListable(_ type: String) -> Bool {
        type.wholeMatch(of: /[!-~]{1,255}/) != nil && !type.contains(where: "*#,".contains)
    }
}
