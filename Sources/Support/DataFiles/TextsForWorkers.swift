public import OrderEvents
import ServiceKit

// Workers can use only public declarations, and these should not become part of the API of ServiceKit.

extension String {
    /// The name that this one may be a misspelling of.
    public func nearest(among names: [String]) -> String? { nearestName(to: self, among: names) }

    /// The built-in type of event that this name is probably a mistake for.
    public var intendedBuiltInType: String? { intendedEventType(for: self) }
}

extension Timestamp {
    /// The date in the local time zone, such as `2026-01-02`.
    public var localDate: String { String(localText.prefix(10)) }
}
