import OrderEvents
import ServiceKit

/// The carrier and the tracking data of a shipped order. The order has its own copy, because its event expires.
struct Parcel: Equatable, Sendable {
    /// The columns of `orders`, and the members in JSON.
    static let names = ["carrier", "tracking_number", "tracking_url"]

    /// PostgreSQL cannot parse JSON with an escaped NUL, which the metadata can contain.
    static let migration = Migration(
        "order-parcels-1",
        sqlite: """
            ALTER TABLE orders ADD COLUMN carrier TEXT;
            ALTER TABLE orders ADD COLUMN tracking_number TEXT;
            ALTER TABLE orders ADD COLUMN tracking_url TEXT;
            UPDATE orders SET carrier = json_extract(body, '$.carrier'),
                tracking_number = json_extract(body, '$.tracking_number'),
                tracking_url = json_extract(body, '$.tracking_url')
            FROM events WHERE events.type = 'order.shipped' AND orders.id = events.subject AND json_valid(body);
            """,
        postgreSQL: """
            ALTER TABLE orders ADD COLUMN carrier TEXT, ADD COLUMN tracking_number TEXT, ADD COLUMN tracking_url TEXT;
            UPDATE orders SET (carrier, tracking_number, tracking_url) = (
                SELECT * FROM json_to_record(CAST(replace(body, chr(92) || 'u0000', chr(92) || 'u0020') AS json))
                    AS parcel (carrier TEXT, tracking_number TEXT, tracking_url TEXT)
            )
            FROM events WHERE events.type = 'order.shipped' AND orders.id = events.subject;
            """
    )

    var carrier: String?
    /// Personal data, like the URL, because the carrier's page shows the address.
    var trackingNumber: String?
    var trackingURL: String?

    /// Those that have a value.
    var json: JSONObject {
        let members = zip(Self.names, [carrier, trackingNumber, trackingURL])
        return JSONObject(members: members.compactMap { name, value in value.map { (name, .string($0)) } })
    }

    /// For the `SET` of an update of `orders`.
    var assignments: SQLStatement {
        "carrier = \(carrier), tracking_number = \(trackingNumber), tracking_url = \(trackingURL)"
    }
}

extension Parcel {
    init(row: Row) throws {
        carrier = try row.textIfPresent("carrier")
        trackingNumber = try row.textIfPresent("tracking_number")
        trackingURL = try row.textIfPresent("tracking_url")
    }

    init(_ event: Order.Shipped) {
        self.init(carrier: event.carrier, trackingNumber: event.trackingNumber, trackingURL: event.trackingURL)
    }
}
