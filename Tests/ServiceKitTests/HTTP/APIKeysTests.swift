import TestSupport
import Testing

@testable import ServiceKit

@Suite("The setting http.keys", .withoutDatabase)
struct APIKeysTests {
    private static let digest = String(repeating: "0", count: 64)

    private func read(
        _ environment: [String: String],
        host: String?
    ) -> (keys: APIKeys, problems: [String]) {
        let arguments = ["--config-directory", "/nowhere"]
        var reader = SettingsReader(
            SettingsSources(program: "shop", arguments: arguments, environment: environment)
        )
        let keys = APIKeys(reading: &reader, host: host)
        do throws(SettingsError) { try reader.finish() } catch { return (keys, error.problems) }
        return (keys, [])
    }

    @Test("without it, access is local, and a program that requires keys starts only on a loopback address")
    func missing() {
        for (host, isValid) in [("127.0.0.1", true), ("0.0.0.0", false), (nil, true)] as [(String?, Bool)] {
            let (keys, problems) = read([:], host: host)
            #expect(keys.admission == .local)
            #expect(problems.isEmpty == isValid)
        }
        #expect(read(["HTTP_KEYS": "open"], host: "0.0.0.0").problems.isEmpty)
    }

    @Test("may contain keys beside open")
    func openAndKeys() {
        let (keys, problems) = read(["HTTP_KEYS": "open,operator/admin/\(Self.digest)"], host: "0.0.0.0")
        #expect(keys.admission == .open && problems.isEmpty)
        #expect(read(["HTTP_KEYS": "operator/admin/\(Self.digest)"], host: "0.0.0.0").keys.admission == nil)
    }

    @Test(
        "an invalid entry is reported by its position, without its content",
        arguments: [
            ("secretname", "entry 1"), ("a/orders:write/abc", "entry 1: the digest"),
            ("a/orders:fly/\(digest)", "entry 1: the scopes"),
            ("sp ace/admin/\(digest)", "entry 1: the name"),
            ("a/admin/\(digest),", "entry 2"), ("", "entry 1"),
            ("a/admin/\(digest), b/admin/\(digest)", "entry 2 has the name or the key"),
            ("a/admin/\(String(repeating: "g", count: 64))", "entry 1: the digest"),
        ]
    )
    func invalid(text: String, problem: String) {
        let error = #expect(throws: InvalidValue.self) { try APIKeys(text) }
        #expect(error?.rule.contains(problem) == true)
        #expect(error?.rule.contains("secretname") != true && error?.rule.contains("fly") != true)
    }
}

@Suite("The rate limit", .withoutDatabase)
struct RateLimiterTests {
    private typealias Instant = ContinuousClock.Instant
    private let start = ContinuousClock.now

    @Test("a client may send the requests of one second at once, and then one after the other")
    func burst() {
        var limiter = RateLimiter<Instant>(rate: 5)
        for _ in 0..<5 { #expect(limiter.delay(for: "a", at: start) == nil) }
        #expect(limiter.delay(for: "a", at: start) == .milliseconds(200))
        #expect(limiter.delay(for: "b", at: start) == nil)
        #expect(limiter.delay(for: "a", at: start + .milliseconds(201)) == nil)
        #expect(limiter.delay(for: "a", at: start + .milliseconds(201)) != nil)
    }

    @Test("less than one request per second is possible, and a clock that goes back allows nothing more")
    func slow() {
        var limiter = RateLimiter<Instant>(rate: 0.1)
        #expect(limiter.delay(for: "a", at: start) == nil)
        #expect(limiter.delay(for: "a", at: start) == .seconds(10))
        #expect(limiter.delay(for: "a", at: start - .seconds(100)) != nil)
        #expect(limiter.delay(for: "a", at: start + .seconds(11)) == nil)
    }

    @Test("the number of remembered clients is limited")
    func bound() {
        var limiter = RateLimiter<Instant>(rate: 1, capacity: 100)
        for number in 0..<10_000 {
            _ = limiter.delay(for: "client \(number)", at: start + .microseconds(number))
        }
        #expect(limiter.clientCount <= 100)
    }
}
