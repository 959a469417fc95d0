import FoundationEssentials
package import ServiceKit

/// Where each installation keeps its API keys.
extension Installation {
    /// How to give this command an API key. On a machine with the package, `orderctl` itself has none.
    static var adviceOnKey: String {
        if current == .debianPackage {
            return "set ORDER_SERVICE_KEY in \(variablesFile(of: "orderctl")), which order-events-ctl reads"
        }
        return "set ORDER_SERVICE_KEY" + (hasPackage ? ", or run `sudo order-events-ctl` in place of `orderctl`" : "")
    }

    /// How to make the order service require a new key. It ends with a check, because an open API accepts any key.
    package func adviceOnNewKey(canPostEvents: Bool) -> String {
        var paragraphs: [String] = ["The key is not accepted yet.", stepsToRequireKey]
        if self == .other, Self.hasPackage {
            paragraphs += [
                "For the system of the Debian package, do this instead:", Self.debianPackage.stepsToRequireKey,
            ]
        }
        if !canPostEvents {
            paragraphs.append(
                """
                This key cannot post events. A client that posts payments or jobs to /events needs a key with the scope
                events:write, for example with --scopes orders:write+orders:read+events:write. That includes Django, which reads
                its key from ORDER_SERVICE_KEY, and stops posting tasks without it.
                """
            )
        }
        paragraphs.append(
            "Finally, check that GET /orders without a key gets 401, for example:\n  \(requestWithoutKey)"
        )
        return paragraphs.joined(separator: "\n\n")
    }

    private var stepsToRequireKey: String {
        switch self {
        case .containers:
            """
            1. Add its entry to HTTP_KEYS in the file .env, next to compose.yaml. That replaces any HTTP_KEYS in .env.d.
               Separate entries with commas. Every client then needs a key, unless the list also has the entry open.
            2. If you use fulfillment, add a key with the scope orders:write, too, and set FULFILLMENT_KEY in .env to that key.
            3. Recreate the containers, because a restart does not read .env: \(Self.stopOfHTTPServices)docker compose up --detach

            For the dashboard, use DASHBOARD_KEYS in .env.d/orderctl.env instead, and run `\(Self.stopOfHTTPServices)docker compose down` before step 3.
            """
        case .debianPackage:
            """
            1. Add its entry to HTTP_KEYS in \(Self.variablesFile(of: "order-service")). Separate entries with commas.
               Keep the entry of operator, and remove the entry local or open. Every client then needs a key.
            2. If you use fulfillment, add a key with the scope orders:write, too, and set ORDER_SERVICE_KEY in
               \(Self.variablesFile(of: "fulfillment")) to that key.
            3. If you use Prometheus, add a key with the scope admin, too. Follow the comment in
               /etc/order-events/prometheus/prometheus.yml, and restart Prometheus.
            4. Restart the services: sudo systemctl restart order-events.target

            For the dashboard, use DASHBOARD_KEYS in \(Self.variablesFile(of: "orderctl")) instead.
            """
        case .other:
            """
            1. Add its entry to the variable HTTP_KEYS or, if that is not set, to http.keys in Config/order-service.yaml.
               Separate entries with commas. Every client then needs a key, unless the list also has the entry local or open.
            2. If you start fulfillment yourself, add a key with the scope orders:write, too, and give it to that worker as
               ORDER_SERVICE_KEY. Prometheus needs a key with the scope admin.
            3. Restart Config/run (`orderctl up`), or else the order service.

            For the dashboard, use DASHBOARD_KEYS instead.
            """
        }
    }

    /// Otherwise, the shop would stay closed until the running jobs of those workers have ended.
    private static var stopOfHTTPServices: String {
        let workers: [String] = HTTPServices.current.names.map { "\($0)-worker" }
        return workers.isEmpty ? "" : "docker compose stop \(workers.joined(separator: " ")); "
    }

    /// `compose.yaml` passes the port and the certificate of its proxy to the container `operator`.
    private var requestWithoutKey: String {
        let environment = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        let target = "127.0.0.1:\(environment["HTTP_PORT"] ?? "8001")/orders"
        let usesHTTPS = self == .containers && environment["PROXY_CERTIFICATE"] != nil
        return usesHTTPS ? "curl -i --insecure https://\(target)" : "curl -i http://\(target)"
    }

    private static var hasPackage: Bool {
        // Only root has /usr/sbin in its PATH.
        let path: String = "/usr/sbin:" + (ProcessInfo.processInfo.environment["PATH"] ?? "")
        return path.split(separator: ":").contains { FileManager.default.fileExists(atPath: "\($0)/order-events-ctl") }
    }
}
