import FoundationEssentials
import Glibc
package import OrderEvents

extension Timestamp {
    package static let argumentRule: String =
        "must be a time such as 2026-01-02T03:04:05Z, a date, or a duration before now such as 1h or 7d"

    /// Reads a time, a date in the local time zone, or a duration before `now`.
    ///
    /// - Parameter isEnd: Whether it ends a period. A date then means the end of that day, which is the start of the next.
    package init?(_ argument: String, before now: Timestamp, isEnd: Bool = false) {
        if let duration = Duration(text: argument) {
            self.init(milliseconds: now.milliseconds - duration.milliseconds)
        } else if argument.utf8.count == 10, let midnight = Timestamp(argument + "T00:00:00Z") {
            self.init(localDay: midnight.milliseconds / 86_400_000 + (isEnd ? 1 : 0))
        } else {
            self.init(argument)
        }
    }

    /// The moment at which the local clock reaches or passes a minute of a day, which is counted from 1970-01-01.
    package init(localDay day: Int64, minute: Int64 = 0) {
        // `mktime` is not used, because a time is missing or occurs twice when daylight saving time changes.
        let target: Int64 = day * 86_400 + minute * 60
        var (early, late): (Int64, Int64) = (target - 86_400, target + 86_400)
        while late - early > 1 {
            let middle = (early + late) / 2
            if Timestamp(milliseconds: middle * 1_000).onLocalClock.milliseconds >= target * 1_000 {
                late = middle
            } else {
                early = middle
            }
        }
        self.init(milliseconds: late * 1_000)
    }

    /// The day in the local time zone, counted from 1970-01-01.
    package var localDay: Int64 {
        let time = onLocalClock.milliseconds
        return (time < 0 ? time - 86_399_999 : time) / 86_400_000
    }

    /// The local date and time, such as `2026-01-02 04:04:05`. The first ten characters are the date.
    package var localText: String { String(onLocalClock.text.prefix(19)).replacing("T", with: " ") }

    /// The local time zone at this time, such as `UTC` or `UTC+01:00`.
    package var localZoneText: String {
        let offset: Int64 = onLocalClock.milliseconds - milliseconds
        guard offset != 0 else { return "UTC" }
        let hoursAndMinutes: Substring = Timestamp(milliseconds: abs(offset)).text.dropFirst("1970-01-01T".count)
            .prefix(5)
        return "UTC\(offset < 0 ? "-" : "+")\(hoursAndMinutes)"
    }

    /// The C library silently uses UTC if `TZ` is neither a file nor a POSIX rule such as `CET-1CEST`.
    package static func checkZone(environment: [String: String]) throws(SettingsError) {
        let zone = zone(in: environment)
        guard !["", "UTC", "GMT", "Etc/UTC"].contains(zone),
            zone.prefixMatch(of: /([A-Za-z]{3,}|<[^>]+>)[+-]?[0-9]/) == nil
        else { return }
        let path = zone.hasPrefix("/") ? zone : "\(environment["TZDIR"] ?? "/usr/share/zoneinfo")/\(zone)"
        guard FileManager.default.contents(atPath: path)?.starts(with: "TZif".utf8) != true else { return }
        throw SettingsError(problems: [
            "TZ: \(LogText.escaped(zone)) is not a time zone on this machine; use a name such as Europe/Berlin, "
                + "and install tzdata"
        ])
    }

    /// In a POSIX rule such as `UTC+1`, the sign is the opposite of that in ``localZoneText``.
    package static func zoneWarning(environment: [String: String]) -> String? {
        let zone = zone(in: environment)
        guard let match = zone.wholeMatch(of: /(?i)(?:UTC|GMT)([+-])[0:]*[1-9][0-9:]*/) else { return nil }
        let side = match.1 == "+" ? "west of Greenwich, behind UTC" : "east of Greenwich, ahead of UTC"
        return "TZ is \(zone), which in this variable means \(side); use a name such as Europe/Berlin"
    }

    private static func zone(in environment: [String: String]) -> String {
        String((environment["TZ"] ?? "").trimmingPrefix(":"))
    }

    private var onLocalClock: Timestamp {
        var seconds = time_t(milliseconds / 1_000)
        var parts = unsafe tm()
        unsafe localtime_r(&seconds, &parts)
        let offset = unsafe parts.tm_gmtoff
        return Timestamp(milliseconds: milliseconds + Int64(offset) * 1_000)
    }
}
