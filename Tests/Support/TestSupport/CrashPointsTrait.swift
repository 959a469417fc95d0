import FoundationEssentials
package import Testing

extension Trait where Self == ConditionTrait {
    /// Requires programs that were built with crash points. Put it after the trait that selects the suite.
    package static var crashPoints: Self {
        .requires("build and run with ORDER_EVENTS_CRASH_POINTS=1") {
            ProcessInfo.processInfo.environment["ORDER_EVENTS_CRASH_POINTS"] != nil
        }
    }
}
