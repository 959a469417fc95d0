import Foundation
import TestSupport
import Testing

@testable import Curl
@testable import ServiceKit
@testable import WebhooksWorker

@Suite("What webhooks-worker quotes from a response", .withoutDatabase)
struct ErrorResponseTests {
    private static let longToken = String(repeating: "eyJhbGciOi", count: 300)

    private func settings(_ flags: String...) throws -> EndpointSettings {
        let secret = "--endpoint-secret=whsec_" + Data(repeating: 7, count: 32).base64EncodedString()
        let sources = SettingsSources(program: "test-worker", arguments: flags + [secret], environment: [:])
        var reader = SettingsReader(sources)
        let settings = EndpointSettings(reading: &reader)
        try reader.finish()
        return settings
    }

    @Test(
        "only the handler's own text",
        arguments: [
            (#"{"detail":"no \u00e4 \"x\""}"#, #"no ä "x""#), (#"{"error":{"message":"closed","code":7}}"#, "closed"),
            (#"{"error":"Bad Request","message":"no tax code"}"#, "Bad Request: no tax code"),
            (#"{"detail":[{"msg":"required","input":{"name":"Ann"}}]}"#, ""), (#"{"name":"Ann","error":"cut"#, ""),
            ("order 1202 has 2 lines", "order 1202 has … lines"), ("key=q%2F9 or cS85", "key=… or …"),
            (#"b'p\xc3\xa4ss/w0rd&x' failed"#, "… failed"), ("ann&#x40;x is gone", "…;x is gone"), ("<h1>Oops", ""),
            ("Traceback (most recent call last):\n  File \"a.py\"\nKeyError: 'sku'\n", "KeyError: 'sku'"),
            (
                "Traceback (most recent call last):\n  File \"a.py\"\n    run()\nError: taken\nDETAIL: id\n  ",
                "Error: taken DETAIL: id"
            ),
            ("bad \(longToken.lowercased())", "bad …"),
            (#"["Ann"]"#, ""), ("[Errno 13] Permission denied", "[Errno 13] Permission denied"),
            ("<class 'KeyError'>\n  sku\n", "<class 'KeyError'> sku"), ("\n<!doctype html><p>Ann", ""),
            ("<h1>Bad Gateway</h1>", ""), ("PK\u{3}\u{4}\0", ""),
            (#"{"message":"ann\u0040x.example is gone"}"#, "… is gone"),
            ("yu or zq or eXU6enE= failed", "… or … or … failed"), ("the key q/9 is old", "the key … is old"),
            (#"{"error":"the key q\/9 is old"}"#, "the key … is old"), ("bad \(longToken) again", "bad …"),
        ]
    )
    func quotation(body: String, expected: String) throws {
        let settings = try settings(
            "--endpoint-url=http://yu:zq@host/",
            "--endpoint-headers=X-Version=2,Cookie=p%C3%A4ss/w0rd&x,X-Key=Token q%2F9,X-Long=\(Self.longToken)"
        )
        // As Flask and Express label any text.
        let response = HTTPClient.Response(
            status: 422,
            headers: [("Content-Type", "text/html")],
            body: Array(body.utf8)
        )
        #expect(
            ErrorResponse.quotation(of: response, to: HTTPClient.Request("POST", settings.url), settings) == expected
        )
    }

    @Test(
        "the errors of frameworks, only in the mode jobs",
        arguments: [
            (
                #"{"detail":[{"loc":["body",0,"sku"],"msg":"Field required","input":"Ann"}]}"#,
                "body.0.sku: Field required"
            ),
            (#"["no sku","ann@x.example is gone"]"#, "no sku; … is gone"), (#"{"errors":["no sku"]}"#, "no sku"),
            (#"{"sku":["Ann is not a choice"],"tax":["is required"]}"#, "invalid fields: sku, tax"),
            (
                #"{"data":{"items":[{},{"sku":["is required"]},{"sku":["is blank"]}]}}"#,
                "invalid fields: data.items.sku"
            ),
            (#"{"message":["is required"],"sku":["is required"]}"#, "is required; invalid fields: sku"),
            (#"{"errors":{"sku":["is required"]}}"#, "invalid fields: sku"), (#"{"Message":"closed"}"#, "closed"),
            (#"{"name":"Ann"}"#, ""),
        ]
    )
    func frameworks(body: String, expected: String) throws {
        let response = HTTPClient.Response(status: 422, headers: [], body: Array(body.utf8))
        for (mode, text) in [("jobs", expected), ("webhooks", "")] {
            let settings = try settings("--endpoint-url=http://host/", "--endpoint-events=a", "--endpoint-mode=\(mode)")
            let request = HTTPClient.Request("POST", settings.url)
            #expect(ErrorResponse.quotation(of: response, to: request, settings) == text)
        }
    }

    @Test(
        "an invalid setting is refused without its value",
        arguments: [
            "headers=Authorization: Bearer private", "headers=Webhook-ID=private", "headers=content-type=private",
            "headers=X-Key=private%0D%0AX-Subject: 1", "headers=authorization=Bearer private", "ca=/etc/passwd",
        ]
    )
    func invalid(flag: String) throws {
        let error = #expect(throws: SettingsError.self) {
            try settings("--endpoint-url=https://a:b@host/", "--endpoint-\(flag)")
        }
        let problem = try #require(error?.problems.first)
        #expect(
            problem.hasPrefix("endpoint.\(flag.prefix { $0 != "=" }): ") && !problem.contains("private"),
            "\(problem)"
        )
    }
}
