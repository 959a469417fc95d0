import FoundationEssentials
import ServiceKit

/// Runs one of the examples in this folder as a service of the running system (`Config/run`):
///
/// ```sh
/// Config/build --product Examples
/// EXAMPLE=retry .build/debug/Examples
/// ```
@main
enum Examples {
    static func main() async {
        switch ProcessInfo.processInfo.environment["EXAMPLE"] {
        case "retry": await retry.main()
        case "dead-letter": await deadLetter.main()
        case "publish": await publish.main()
        case "two-events": await twoEvents.main()
        case "filter": await filter.main()
        case "cancellation": await cancellation.main()
        case "batch": await batch.main()
        case "routes": await routes.main()
        case "billing": await billing.main()
        case "invoice": await invoices.main()
        case "export": await exports.main()
        case "alert": await alert.main()
        case "reminder": await reminders.main()
        case "daily-sales": await dailySales.main()
        case "review": await reviews.main()
        default: print("Set EXAMPLE to the name of a file in Sources/Examples, such as retry or dead-letter.")
        }
    }
}
