import Curl
import OrderEvents
import Synchronization

/// A frozen worker still accepts connections, so a request to it waits for its whole timeout, which can be minutes.
/// `/health/live` needs neither the database nor the broker, and so a short timeout is enough for it.
extension ServiceClient {
    /// The results of ``respondingWorker(of:)`` by service, so that a command waits for a frozen worker only once.
    final class WorkerChoices: Sendable {
        fileprivate let all: Mutex<[String: WorkerAddress?]> = Mutex([:])
    }

    /// The instances of a service, beginning with one that responds.
    ///
    /// - Parameter isReading: If false, only an earlier choice is used.
    func instancesToTry(of service: String, isReading: Bool) async -> [WorkerAddress] {
        let all: [WorkerAddress] = addresses(of: service).map { WorkerAddress(url: $0) }
        guard service != OrderEvents.orderService else { return all }
        let chosen: WorkerAddress? =
            if let earlier = workerChoices.all.withLock({ $0[service] }) {
                earlier
            } else if isReading, await workers(of: service).count > 1 {
                await respondingWorker(of: service)
            } else {
                nil
            }
        guard let chosen else { return all }
        return [chosen] + all.filter { $0.url != chosen.url }
    }

    /// The first worker that responds. Later requests go to it first.
    func respondingWorker(of service: String) async -> WorkerAddress? {
        if let earlier = workerChoices.all.withLock({ $0[service] }) { return earlier }
        var chosen: WorkerAddress?
        for worker in await workers(of: service) where chosen == nil {
            if (try? await send("/health/live", to: worker, timeout: .seconds(3)))?.status == 200 { chosen = worker }
        }
        workerChoices.all.withLock { [chosen] in _ = $0.updateValue(chosen, forKey: service) }
        return chosen
    }

    /// The base URLs at which a request times out. A refused connection or an error status does not count.
    package func workersThatTimeOut(of service: String, after timeout: Duration) async -> [String] {
        await withTaskGroup(of: String?.self) { group in
            for worker in await workers(of: service) {
                group.addTask {
                    do throws(HTTPClientError) {
                        _ = try await send("/health/live", to: worker, timeout: timeout)
                        return nil
                    } catch {
                        return error.expiredTimeout == nil ? nil : worker.url
                    }
                }
            }
            var urls: [String] = []
            for await case let url? in group { urls.append(url) }
            return urls.sorted()
        }
    }

    private func workers(of service: String) async -> [WorkerAddress] {
        var workers: [WorkerAddress] = []
        for url in addresses(of: service) { workers += await Self.instances(behind: url) }
        return workers
    }
}
