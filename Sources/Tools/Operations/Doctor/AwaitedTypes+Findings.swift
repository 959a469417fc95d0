import OrderEvents
import RabbitMQ
import ServiceKit

extension AwaitedTypes {
    /// Names each of these services whose workers wait for a type that the order service does not accept. It waits up to 10 s
    /// for the announcement of a new worker.
    package func findings(for services: [String]) async -> [Finding] {
        let deadline: ContinuousClock.Instant = .now + .seconds(10)
        while true {
            let findings: [Finding] = await findings(for: services, records: [:])
            guard findings.contains(where: { $0.topic == .announcement }), .now < deadline,
                (try? await Task.sleep(for: .milliseconds(200))) != nil
            else { return findings }
        }
    }

    func findings(for services: [String], records: [String: ServiceRecord]) async -> [Finding] {
        var awaited: [String: Set<String>] = records.mapValues { Set($0.awaited) }
        var httpServices = Set(records.filter(\.value.isJobsMode).keys)
        for service in services {
            for address in client.addresses(of: service) {
                for report in await reports(at: address) ?? [] {
                    awaited[service, default: []].formUnion(report.awaited ?? [])
                    if report.isJobsMode == true { httpServices.insert(service) }
                }
            }
        }
        awaited = awaited.mapValues { $0.filter(Self.isListable) }.filter { !$0.value.isEmpty }
        guard !awaited.isEmpty else { return [] }
        let report: EventTypesReport
        do {
            report = try await client.eventTypes(of: OrderEvents.orderService, timeout: .seconds(5))
        } catch {
            // Another check reports an order service that does not respond.
            guard error.cause != .unavailable else { return [] }
            let detail = "not compared with the workers' types: \(error)"
            return [.unknown("event.types", detail, "export ORDER_SERVICE_KEY=…  # a key with the scope admin")]
        }
        var findings: [Finding] = []
        for service in httpServices.sorted() {
            let announced: Set<String> = awaited[service, default: []].filter(ServiceRecord.isAnnounceable)
            awaited[service]?.subtract(announced)
            let missing: [String] = announced.subtracting(report.accepted ?? []).sorted()
            guard !missing.isEmpty else { continue }
            let detail = "waits for \(missing.joined(separator: ", ")), which the order service does not accept yet"
            let remedy = "orderctl doctor  # after the worker and the order service have connected to the broker"
            findings.append(.warning(service, detail, remedy).about(.announcement))
        }
        return findings + unlisted(awaited, listed: report.listed ?? [])
    }

    private func unlisted(_ awaited: [String: Set<String>], listed: [String]) -> [Finding] {
        let all = awaited.values.reduce(Set(listed)) { $0.union($1) }.sorted().joined(separator: ",")
        let remedy: String = remedy(listing: all)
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

    private func remedy(listing types: String) -> String {
        if client.location.installation == .containers {
            return "docker compose up --detach  # after you have set EVENT_TYPES=\(types.shellQuoted) in .env"
        }
        guard client.location.installation == .debianPackage else {
            return "export EVENT_TYPES=\(types.shellQuoted)  # or set event.types in order-service.yaml; then restart "
                + (client.location.isUp ? "`orderctl up`" : "each order service")
        }
        // The last assignment in the file applies.
        let file: String = Installation.variablesFile(of: OrderEvents.orderService)
        return "sudo sed -i \("$a EVENT_TYPES=\(types)".shellQuoted) \(file) "
            + "&& sudo systemctl restart order-events-order-service"
    }
}
