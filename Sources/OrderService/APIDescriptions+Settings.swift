import DefaultFiles
import Hummingbird
import ServiceKit

// Both files are written by hand. Tests compare them with the router, the events, the topology and a running broker.
extension APIDescriptions {
    /// Adds `/openapi.yaml` and `/asyncapi.yaml`.
    static func add(to router: Router<ServiceRequestContext>, keys: APIKeys, retry: RetrySchedule) {
        router.get("/openapi.yaml") { request, _ in response(openAPI(isOpen: keys.admits(request))) }
        router.get("/asyncapi.yaml") { _, _ in response(asyncAPI(retry: retry)) }
    }

    private static func response(_ document: String) -> Response {
        Response(
            status: .ok,
            headers: [.contentType: "application/yaml"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: document))
        )
    }

    /// - Parameter isOpen: Whether customers need no API key.
    static func openAPI(isOpen: Bool) -> String {
        isOpen ? openAPI.replacing("\nsecurity:\n  - key: []\n", with: "\nsecurity:\n  - {}\n") : openAPI
    }

    /// The file has one retry queue, for 1 s, as its last channel. The result has one for each delay instead.
    static func asyncAPI(retry: RetrySchedule) -> String {
        let lines = asyncAPI.split(separator: "\n", omittingEmptySubsequences: false)
        let before = lines.prefix { $0 != "  service.retry.1s:" }
        let queue = lines[before.endIndex...].prefix { $0 != "operations:" }
        let queues = retry.queueDelays.flatMap { delay in
            queue.map {
                $0.replacing("retry.1s", with: "retry.\(delay.text)")
                    .replacing("x-message-ttl: 1000", with: "x-message-ttl: \(delay.milliseconds)")
            }
        }
        return (Array(before) + queues + lines[queue.endIndex...]).joined(separator: "\n")
    }
}
