import OrderEvents

/// The setting `endpoint.schedule`: the periodic jobs of an HTTP service, such as `shop.cleanup=1h,shop.report=03:30`.
package struct EndpointSchedule: Sendable {
    enum Time: Sendable {
        case every(Duration)
        case dailyAt(String)
    }

    static var timeOfDay: Regex<(Substring, Substring, Substring)> { /([01]?[0-9]|2[0-3]):([0-5][0-9])/ }

    private(set) var entries: [(type: String, time: Time)] = []

    package var types: [String] { entries.map(\.type) }

    package init() {}

    package init(_ text: String) throws(InvalidValue) {
        for entry in text.split(separator: ",") where !entry.allSatisfy(\.isWhitespace) {
            guard let match = entry.wholeMatch(of: /\s*([^\s=]+)\s*=\s*(\S+)\s*/), let time = Self.time(String(match.2))
            else {
                throw InvalidValue(
                    "must be types with an interval of 1s to 3650d or a time of day, such as shop.cleanup=1h,shop.report=03:30"
                )
            }
            let type = String(match.1)
            guard type.wholeMatch(of: /[!-~]{1,200}/) != nil, !type.contains(where: "*#".contains) else {
                throw InvalidValue("must have types of at most 200 ASCII characters, without wildcards")
            }
            guard ServiceRecord.isAnnounceable(type), !type.hasSuffix(EndpointMode.timerSuffix) else {
                throw InvalidValue(
                    "cannot have \(type): built-in types, payments and types that end in .timer are reserved"
                )
            }
            guard !types.contains(type) else {
                throw InvalidValue("has \(type) twice; give each schedule its own type")
            }
            entries.append((type, time))
        }
    }

    private static func time(_ text: String) -> Time? {
        if text.wholeMatch(of: timeOfDay) != nil { return .dailyAt(text) }
        return DueTime.delay(text).flatMap { (.seconds(1)...Timers.maxDelay).contains($0) ? .every($0) : nil }
    }
}
