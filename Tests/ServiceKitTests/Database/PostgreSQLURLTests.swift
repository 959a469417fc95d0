import TestSupport
import Testing

@testable import ServiceKit

@Suite("PostgreSQL URLs", .withoutDatabase)
struct PostgreSQLURLTests {
    @Test("an unknown parameter is named, without the password", arguments: ["schema", "connection_limit"])
    func unknownParameter(name: String) throws {
        let error = #expect(throws: DatabaseError.self) {
            try DatabaseLocation.parse("postgres://me:topsecret@db/shop?sslmode=require&\(name)=1", schema: "s")
        }
        let detail = try #require(error?.detail)
        #expect(detail.contains("parameter \(name) ") && !detail.contains("topsecret"))
    }

    @Test("a final line break is ignored", arguments: ["\n", "\r\n"])
    func lineBreak(end: String) throws {
        let url = "postgres://db/shop"
        #expect(try DatabaseLocation.parse(url + end, schema: "s") == .postgres(url: url, schema: "s"))
        #expect(try DatabaseLocation.parse("sqlite:a.db" + end, schema: "s") == .sqlite(path: "a.db"))
    }

    @Test(
        "the URL for a client program has no password",
        arguments: [
            ("postgres://me:a:b%40@db/shop?pgbouncer=true", "postgres://me@db/shop", "a:b%40"),
            ("postgres://db:5432/shop?password=x&user=me", "postgres://db:5432/shop?user=me", "x"),
            ("postgres://me@db:5432/shop", "postgres://me@db:5432/shop", String?.none),
        ]
    )
    func password(text: String, url: String, password: String?) {
        #expect(PostgreSQLURL(text).separatingPassword == (url, password))
    }

    @Test("libpq does not receive the parameter pgbouncer")
    func pooler() throws {
        let url = PostgreSQLURL("postgres://me:a?b@db/shop?pgbouncer=true&sslmode=disable")
        try url.check()
        #expect(url.namesPooler && url.forLibpq == "postgres://me:a?b@db/shop?sslmode=disable")
    }
}
