import BrokerNode
import TestSupport
import Testing

@Suite("The AsyncAPI description of a running system", .serialized, .broker)
struct AsyncAPITests {
    /// Reads the description with PyYAML, and compares each object with the broker.
    private static let script = #"""
        import base64, json, os, sys, urllib.request, yaml

        service_url, management, services = sys.argv[1], sys.argv[2], sys.argv[3].split(",")

        def get(url, login=None):
            request = urllib.request.Request(url)
            if login:
                request.add_header("Authorization", "Basic " + base64.b64encode(login).decode())
            with urllib.request.urlopen(request) as answer:
                return answer.read(), answer.headers["Content-Type"]

        text, kind = get(service_url + "/asyncapi.yaml")
        assert kind == "application/yaml", kind
        document = yaml.safe_load(text)
        problems = []

        def require(condition, problem):
            if not condition:
                problems.append(problem)

        require(document["asyncapi"] == "3.0.0", "version")
        require(set(document["info"]) >= {"title", "version"}, "info")
        for name, server in document["servers"].items():
            require(set(server) >= {"host", "protocol"}, "server " + name)

        def resolve(reference):
            place = document
            for part in reference.removeprefix("#/").split("/"):
                if part not in place:
                    problems.append("dangling " + reference)
                    return None
                place = place[part]
            return place

        def references(node):
            if isinstance(node, dict):
                for key, value in node.items():
                    if key == "$ref":
                        resolve(value)
                    else:
                        references(value)
            elif isinstance(node, list):
                for value in node:
                    references(value)

        references(document)
        for name, operation in document["operations"].items():
            require(operation["action"] in ("send", "receive"), "operation " + name)
            require("$ref" in operation["channel"], "operation " + name)
        for name, message in document["components"]["messages"].items():
            require("payload" in message and "headers" in message, "message " + name)

        def broker(what):
            found = json.loads(get(management + "/api/" + what + "/" + os.environ["VHOST"], os.environb[b"LOGIN"])[0])
            return {entry["name"]: entry for entry in found} if what != "bindings" else found

        exchanges, queues, bindings = broker("exchanges"), broker("queues"), broker("bindings")
        checked = 0
        for name, channel in document["channels"].items():
            binding = channel["bindings"]["amqp"]
            require(binding["is"] in ("queue", "routingKey"), name)
            kind = "queue" if binding["is"] == "queue" else "exchange"
            require(("{service}" in channel["address"]) == ("parameters" in channel), name + ": parameters")
            for service in services if "parameters" in channel else [""]:
                said = json.loads(json.dumps(binding[kind]).replace("{service}", service))
                require(channel["address"].replace("{service}", service) == said["name"], name + ": address")
                have = (queues if kind == "queue" else exchanges).get(said["name"])
                checked += 1
                if have is None:
                    problems.append("the broker has no " + kind + " " + said["name"])
                    continue
                require(have["durable"] == said["durable"], said["name"] + ": durable")
                require(have["auto_delete"] == said["autoDelete"], said["name"] + ": autoDelete")
                if kind == "exchange":
                    require(have["type"] == said["type"], said["name"] + ": type")
                require(have["arguments"] == said["x-arguments"], said["name"] + ": arguments " + str(have["arguments"]))
                # The order service's queue has its own channel, which describes its bindings.
                if kind == "queue" and service != "order-service":
                    for source in said["x-bindings"]:
                        require(
                            any(
                                b["source"] == source["exchange"] and b["destination"] == said["name"]
                                and b["routing_key"] == source["routingKey"] and b["arguments"] == source["arguments"]
                                for b in bindings
                            ),
                            said["name"] + ": binding " + str(source),
                        )
        sys.stdout.write("checked " + str(checked) + "\n")
        for problem in problems:
            sys.stdout.write("problem: " + problem + "\n")
        """#

    @Test("it is valid YAML with the fields that AsyncAPI 3 requires, and every object matches the broker")
    func live() async throws {
        try await OrderSystem.run(["--notification-workers", "0"]) { system in
            let state = try system.state()
            let arguments = [
                "-c", Self.script, state.order_service, state.management, "inventory,analytics,order-service",
            ]
            let host = try system.host
            let finished = try await ProgramUnderTest.run(
                "/usr/bin/python3",
                arguments,
                environment: ["LOGIN": "\(host.login.user):\(host.login.password)", "VHOST": host.encodedName]
            )
            #expect(finished.exit == .code(0), "\(finished.error)")
            // 5 shared exchanges and queues, and for each service 3 more and its 5 retry queues.
            #expect(finished.output == "checked 28")
        }
    }
}
