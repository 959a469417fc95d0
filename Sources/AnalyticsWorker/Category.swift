import ServiceKit

/// Each order is counted in exactly one category: in a cohort, or outside the revenue.
enum Category: String, SQLConvertible, Sendable {
    /// The customer's earliest order.
    case first
    case `repeat`
    case guest
    case rejected
    case canceled

    var isCohort: Bool { self != .rejected && self != .canceled }

    init(_ row: Row) throws(DatabaseError) {
        let name = try row.text("category")
        guard let category = Category(rawValue: name) else {
            throw DatabaseError(.corrupt, during: .statement, "unknown category \(name)")
        }
        self = category
    }
}
