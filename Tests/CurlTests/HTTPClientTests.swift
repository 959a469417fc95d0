import Curl
import Synchronization
import TestSupport
import Testing

@Suite("HTTP requests to a server that misbehaves")
struct HTTPClientTests {
    /// Uses one connection, so that the second request reuses the connection of the first.
    private func withServer(_ body: (HTTPClient, String) async throws -> Void) async throws {
        let script = "\(PackageLayout.root)/Tests/Programs/Servers/rude_server.py"
        try await ProgramUnderTest.with("/usr/bin/python3", [script]) { program in
            let line = try await program.line(containing: "listening on")
            let port = try #require(line.split(separator: " ").last)
            try await body(HTTPClient(connections: 1), "http://127.0.0.1:\(port)")
        }
    }

    @Test("a stream with less than one byte per second stays open, and times out only when it is silent")
    func quietStream() async throws {
        let script = "\(PackageLayout.root)/Tests/Programs/Servers/quiet_server.py"
        try await ProgramUnderTest.with("/usr/bin/python3", [script]) { server in
            let port = try #require(try await server.line(containing: "listening on").split(separator: " ").last)
            let stream = HTTPStream(HTTPRequest("GET", "http://127.0.0.1:\(port)"), idleTimeout: .seconds(4))
            let received = Mutex<[UInt8]>([])
            let error = await #expect(throws: HTTPClientError.self) {
                try await stream.read { part in
                    if case .bytes(let bytes) = part { received.withLock { $0 += bytes } }
                    return true
                }
            }
            let bytes = received.withLock { $0 }
            #expect(bytes == Array("....!".utf8))
            #expect(error?.description.contains("Timeout") == true)
        }
    }

    @Test("a request names the program and its version, unless the caller sets the header")
    func userAgent() async throws {
        try await withServer { client, url in
            let own = try await client.send(HTTPRequest("GET", "\(url)/agent", headers: [("user-agent", "shop/7")]))
            #expect(own.text == "shop/7")
            let standard = try await client.send(HTTPRequest("GET", "\(url)/agent"))
            let program = try #require(CommandLine.arguments[0].split(separator: "/").last)
            #expect(standard.text == "\(program)/\(ProgramVersion.text)")
        }
    }

    private func kind(_ client: HTTPClient, _ request: HTTPRequest) async -> HTTPClientError.Kind? {
        do throws(HTTPClientError) {
            _ = try await client.send(request)
            return nil
        } catch {
            return error.kind
        }
    }

    @Test(
        "a POST or PATCH whose connection closes without a response is not sent again",
        arguments: ["POST", "PATCH"]
    )
    func once(method: String) async throws {
        try await withServer { client, url async throws in
            let request = HTTPRequest(method, "\(url)/vanish", body: [1, 2])
            #expect(try await client.send(request).status == 200)
            #expect(await kind(client, request) == .outcomeUnknown)
            #expect(try await client.send(HTTPRequest("GET", "\(url)/count")).text == "2")
            // The client still works, for such requests too.
            #expect(
                try await client.send(HTTPRequest(method, "\(url)/long?size=3", body: [1])).text == "xxx"
            )
        }
    }

    @Test(
        "an error names the server, but no other part of the URL",
        arguments: ["me:secret@127.0.0.1:1", "127.0.0.1:1/hooks/secret", "127.0.0.1:1?token=secret"]
    )
    func secrets(address: String) async throws {
        let error = await #expect(throws: HTTPClientError.self) {
            try await HTTPClient().send(HTTPRequest("GET", "http://\(address)"))
        }
        #expect(error?.description.hasPrefix("GET http://127.0.0.1:1: ") == true)
        #expect(error?.description.contains("secret") == false)
    }

    @Test("a GET whose connection closes without a response is sent again over a new connection")
    func again() async throws {
        try await withServer { client, url async throws in
            let request = HTTPRequest("GET", "\(url)/vanish")
            #expect(try await client.send(request).status == 200)
            #expect(try await client.send(request).status == 200)
            #expect(try await client.send(HTTPRequest("GET", "\(url)/count")).text == "3")
        }
    }

    @Test("a response up to the limit is accepted; a longer one is refused or truncated, as requested")
    func limits() async throws {
        try await withServer { client, url async throws in
            func request(_ path: String, _ limit: HTTPRequest.ResponseLimit) -> HTTPRequest {
                HTTPRequest("GET", url + path, timeout: .seconds(20), responseLimit: limit)
            }
            let fitting = try await client.send(request("/long?size=5000", .refuse(above: 5_000)))
            #expect(fitting.body.count == 5_000)
            #expect(await kind(client, request("/long?size=5001", .refuse(above: 5_000))) == .tooLarge)
            #expect(await kind(client, request("/long", .refuse(above: 100_000))) == .tooLarge)
            let cut = try await client.send(request("/long?status=404", .truncate(at: 70_000)))
            #expect(cut.status == 404)
            #expect(cut.header("retry-after") == "7")
            #expect(cut.body == [UInt8](repeating: 0x78, count: 70_000))
        }
    }

    @Test("endless headers and endless interim responses are not read to the end")
    func headers() async throws {
        try await withServer { client, url async throws in
            #expect(await kind(client, HTTPRequest("GET", "\(url)/headers")) == .tooLarge)
            #expect(
                await kind(client, HTTPRequest("GET", "\(url)/interim", responseLimit: .truncate(at: 9)))
                    == .tooLarge
            )
            let cut = HTTPRequest("GET", "\(url)/headers?status=503", responseLimit: .truncate(at: 0))
            #expect(try await client.send(cut).status == 503)
        }
    }
}
