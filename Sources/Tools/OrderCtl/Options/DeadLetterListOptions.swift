import ArgumentParser
import Operations
import OrderEvents
import ServiceKit

/// The options of the commands that can read the dead letters of all services.
struct DeadLetterListOptions: ParsableArguments {
    @Argument(help: "The service, for example inventory. The default is all services.") var service: String?
    @OptionGroup var selection: DeadLetterOptions

    func validate() throws { try service.map(ServiceArgument.check) }

    func read() async throws -> DeadLetterListing {
        if let service {
            return DeadLetterListing(queues: [(service, try await selection.read(from: service))], namesServices: false)
        }
        let filter: DeadLetterFilter = try await selection.completeFilter(toChange: false)
        let location: SystemLocation = try await selection.location.locate()
        // If the broker is down, this fails once, instead of once for each service.
        try await QueueReader.with(location) { _ in }
        let known: KnownServices = await KnownServices(ServiceClient(location), timeout: .seconds(5))
        var listing = DeadLetterListing(namesServices: true)
        if let error = known.errors.queues, let warning = known.warning {
            // The order service's records lack only the services in other languages.
            if known.errors.records == nil {
                Console.error(warning)
            } else {
                listing.failures.append("The services are unknown. \(error)")
            }
        }
        let standard: [String] = known.errors.queues == nil ? [] : StandardService.names
        for name in Set(known.names + standard + [OrderEvents.orderService]).sorted() {
            // A service that has never run has no dead-letter queue.
            let mayLackQueue: Bool = known.records[name] == nil && !known.queues.contains("\(name).dead")
            do {
                listing.queues.append((name, selection.select(try await selection.readAll(from: name), filter)))
            } catch let error as CommandError where mayLackQueue && error.cause == .missingDeadLetterQueue {
                continue
            } catch {
                listing.failures.append("\(name): \((error as? any ExplainedError)?.explanation ?? "\(error)")")
            }
        }
        if listing.failures.isEmpty, listing.queues.allSatisfy(\.letters.isEmpty) {
            await selection.explainEmptyResult(at: nil, among: [])
        }
        return listing
    }
}
