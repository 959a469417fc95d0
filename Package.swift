// swift-tools-version: 6.2
import PackageDescription

// Variables that the project's own scripts set. Their names begin with ORDER_EVENTS_ because a package that depends on
// this one reads them from its user's environment, too.

/// Points at which tests kill a program; see `CrashPoint`.
///
/// Only the two targets with conditional code get this setting, so that switching it recompiles little.
let crashPoints: [SwiftSetting] =
    Context.environment["ORDER_EVENTS_CRASH_POINTS"] == nil ? [] : [.define("CRASH_POINTS")]

let settings: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .strictMemorySafety(),
]

let arguments = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let coreMetrics = Target.Dependency.product(name: "CoreMetrics", package: "swift-metrics")
let deque = Target.Dependency.product(name: "DequeModule", package: "swift-collections")
let grdb = Target.Dependency.product(name: "GRDB", package: "GRDB.swift")
let hummingbird = Target.Dependency.product(name: "Hummingbird", package: "hummingbird")
let hummingbirdCore = Target.Dependency.product(name: "HummingbirdCore", package: "hummingbird")
let inMemoryLogging = Target.Dependency.product(name: "InMemoryLogging", package: "swift-log")
let lifecycle = Target.Dependency.product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let mustache = Target.Dependency.product(name: "Mustache", package: "swift-mustache")
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let signals = Target.Dependency.product(name: "UnixSignals", package: "swift-service-lifecycle")
let sqlite = Target.Dependency.product(name: "GRDBSQLite", package: "GRDB.swift")
let subprocess = Target.Dependency.product(name: "Subprocess", package: "swift-subprocess")
let tracing = Target.Dependency.product(name: "Tracing", package: "swift-distributed-tracing")
let system = Target.Dependency.product(name: "SystemPackage", package: "swift-system")
let yams = Target.Dependency.product(name: "Yams", package: "Yams")

func library(_ name: String, in folder: String = "Libraries", _ dependencies: [Target.Dependency] = []) -> Target {
    .target(name: name, dependencies: dependencies, path: "Sources/\(folder)/\(name)", swiftSettings: settings)
}

func systemLibrary(_ name: String, pkgConfig: String, package: String) -> Target {
    .systemLibrary(name: name, path: "Sources/Support/\(name)", pkgConfig: pkgConfig, providers: [.apt([package])])
}

/// A worker can use only the public API of the libraries, like a service in a package of its own. Notification has
/// `packageAccess` to claim each message between the wait for its server and the call, inventory for its
/// `DeliveryBarrier`, and webhooks for the parts of calls, timers and settings that are not public.
func worker(_ name: String, _ dependencies: [Target.Dependency] = [], packageAccess: Bool = false) -> Target {
    .executableTarget(
        name: name,
        dependencies: ["OrderEvents", "ServiceKit"] + dependencies,
        packageAccess: packageAccess,
        swiftSettings: settings
    )
}

// MARK: - Libraries and programs

let package = Package(
    name: "order-events",
    products: [
        // For services in packages of their own.
        .library(name: "Curl", targets: ["Curl"]),
        .library(name: "OrderEvents", targets: ["OrderEvents"]),
        .library(name: "RabbitMQ", targets: ["RabbitMQ"]),
        .library(name: "ServiceKit", targets: ["ServiceKit"]),
        .library(name: "ServiceKitTesting", targets: ["ServiceKitTesting"]),
        .executable(name: "order-service", targets: ["OrderService"]),
        .executable(name: "notification-worker", targets: ["NotificationWorker"]),
        .executable(name: "inventory-worker", targets: ["InventoryWorker"]),
        .executable(name: "analytics-worker", targets: ["AnalyticsWorker"]),
        .executable(name: "webhooks-worker", targets: ["WebhooksWorker"]),
        .executable(name: "loyalty-worker", targets: ["LoyaltyWorker"]),
        .executable(name: "fulfillment-worker", targets: ["FulfillmentWorker"]),
        .executable(name: "orderctl", targets: ["OrderCtl"]),
    ],
    dependencies: [
        .package(url: "https://github.com/hummingbird-project/hummingbird.git", from: "2.28.1", traits: []),
        .package(url: "https://github.com/apple/swift-nio.git", from: "2.101.2"),
        .package(url: "https://github.com/hummingbird-project/swift-mustache.git", from: "2.1.1"),
        .package(url: "https://github.com/groue/GRDB.swift.git", from: "7.10.0"),
        .package(url: "https://github.com/apple/swift-argument-parser.git", from: "1.8.2"),
        .package(url: "https://github.com/jpsim/Yams", from: "6.2.2"),
        .package(url: "https://github.com/apple/swift-log.git", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-metrics.git", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-distributed-tracing.git", from: "1.7.3"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle.git", from: "2.13.0"),
        .package(url: "https://github.com/swiftlang/swift-subprocess.git", from: "1.0.2", traits: []),
        .package(url: "https://github.com/apple/swift-system.git", from: "1.8.1"),
        .package(url: "https://github.com/apple/swift-collections.git", from: "1.6.0"),
    ],
    targets: [
        systemLibrary("CRabbitMQ", pkgConfig: "librabbitmq", package: "librabbitmq-dev"),
        systemLibrary("CCurl", pkgConfig: "libcurl", package: "libcurl4-openssl-dev"),
        systemLibrary("COpenSSL", pkgConfig: "openssl", package: "libssl-dev"),
        systemLibrary("CPostgreSQL", pkgConfig: "libpq", package: "libpq-dev"),
        .target(name: "CLinux", path: "Sources/Support/CLinux"),
        .target(name: "CDefaultFiles", path: "Sources/Support/CDefaultFiles"),

        .target(name: "CrashPoints", path: "Sources/Support/CrashPoints", swiftSettings: settings + crashPoints),
        library("RabbitMQ", ["CRabbitMQ", "COpenSSL", "CLinux", "CrashPoints", deque, lifecycle, logging]),
        library("OrderEvents"),
        library(
            "ServiceKit",
            [
                "CLinux", "COpenSSL", "CPostgreSQL", "CrashPoints", "Curl", "OrderEvents", "RabbitMQ", "SMTP",
                coreMetrics, grdb, hummingbird, hummingbirdCore, lifecycle, logging, metrics, nioCore, nioHTTP1,
                nioPosix, signals, sqlite, system, tracing, yams,
            ]
        ),
        library("ServiceKitTesting", ["OrderEvents", "ServiceKit", hummingbird, logging, nioCore]),
        library("Curl", ["CCurl"]),
        library("SMTP", in: "Support", ["CCurl", "Curl"]),
        library("DataFiles", in: "Support", ["OrderEvents", "ServiceKit"]),
        library("DefaultFiles", in: "Support", ["CDefaultFiles"]),
        library("ProductCatalog", in: "Support", ["DataFiles", "DefaultFiles", "OrderEvents", "ServiceKit"]),
        library(
            "BrokerNode",
            in: "Tools",
            ["Curl", "DefaultFiles", "OrderEvents", "RabbitMQ", "ServiceKit", subprocess, system]
        ),
        library(
            "Operations",
            in: "Tools",
            [
                "BrokerNode", "Curl", "DefaultFiles", "OrderEvents", "ProductCatalog", "RabbitMQ", "ServiceKit",
                logging, signals, system,
            ]
        ),
        library(
            "LocalSystem",
            in: "Tools",
            [
                "BrokerNode", "Curl", "Operations", "OrderEvents", "ProductCatalog", "RabbitMQ", "ServiceKit", signals,
                system,
            ]
        ),
        library(
            "Dashboard",
            in: "Tools",
            [
                "Curl", "DefaultFiles", "Operations", "OrderEvents", "ProductCatalog", "RabbitMQ", "ServiceKit",
                hummingbird, hummingbirdCore, lifecycle, logging, mustache, nioCore, signals, system,
            ]
        ),

        .executableTarget(
            name: "OrderService",
            dependencies: [
                "CrashPoints", "DefaultFiles", "OrderEvents", "ProductCatalog", "RabbitMQ", "ServiceKit", hummingbird,
                lifecycle, logging,
                metrics, tracing,
            ],
            exclude: ["asyncapi.yaml", "openapi.yaml"],
            swiftSettings: settings + crashPoints
        ),
        worker(
            "NotificationWorker",
            [
                "CrashPoints", "Curl", "DataFiles", "DefaultFiles", "SMTP", hummingbird, logging, lifecycle, metrics,
                mustache, system, tracing,
            ],
            packageAccess: true
        ),
        worker("InventoryWorker", ["ProductCatalog", "RabbitMQ", hummingbird, logging, metrics], packageAccess: true),
        worker("AnalyticsWorker", [hummingbird, logging, metrics]),
        worker("WebhooksWorker", ["Curl", "RabbitMQ", logging], packageAccess: true),
        worker("LoyaltyWorker"),
        worker("FulfillmentWorker", ["Curl"]),
        .executableTarget(
            name: "OrderCtl",
            dependencies: [
                "BrokerNode", "Curl", "Dashboard", "DataFiles", "DefaultFiles", "LocalSystem", "Operations",
                "OrderEvents", "ProductCatalog", "RabbitMQ", "ServiceKit", arguments, signals, system,
            ],
            path: "Sources/Tools/OrderCtl",
            swiftSettings: settings
        ),
        .executableTarget(
            name: "Examples",
            dependencies: ["Curl", "OrderEvents", "ServiceKit", hummingbird, metrics],
            exclude: ["counter.py", "invoices.py", "shipping.py", "stripe_webhooks.py", "tally.py"],
            packageAccess: false,
            swiftSettings: settings
        ),
    ]
)

// MARK: - Tests

func tests(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
    .testTarget(name: name, dependencies: dependencies + ["TestSupport"], swiftSettings: settings)
}

let fuzzedModules: [Target.Dependency] = [
    "NotificationWorker", "Operations", "OrderCtl", "OrderEvents", "OrderService", "RabbitMQ", "DataFiles",
    "ServiceKit", "SMTP", system,
]

package.targets += [
    .target(name: "OrderPlan", dependencies: ["Curl"], path: "Tests/Support/OrderPlan", swiftSettings: settings),
    .target(
        name: "QueueDepths",
        dependencies: ["BrokerNode", system],
        path: "Tests/Support/QueueDepths",
        swiftSettings: settings
    ),
    .target(
        name: "TestSupport",
        dependencies: [
            "BrokerNode", "Curl", "OrderEvents", "OrderPlan", "QueueDepths", "RabbitMQ", "ServiceKit",
            "ServiceKitTesting", logging, nioCore, nioPosix, system,
        ],
        path: "Tests/Support/TestSupport",
        swiftSettings: settings
    ),
    tests("RabbitMQTests", ["RabbitMQ", deque]),
    tests("OrderEventsTests", ["OrderEvents"]),
    tests(
        "ServiceKitTests",
        [
            "Curl", "Examples", "Operations", "OrderEvents", "RabbitMQ", "ServiceKit", "ServiceKitTesting",
            coreMetrics, hummingbird, inMemoryLogging, lifecycle, logging, nioCore, system, tracing,
        ]
    ),
    tests("ServiceKitTestingTests", ["OrderEvents", "ServiceKit", "ServiceKitTesting", hummingbird, metrics]),
    tests("CurlTests", ["Curl", "SMTP"]),
    tests(
        "OrderServiceTests",
        [
            "Curl", "DefaultFiles", "OrderEvents", "OrderService", "RabbitMQ", "ServiceKit", hummingbird,
            inMemoryLogging, lifecycle, logging, yams,
        ]
    ),
    tests(
        "WorkerTests",
        [
            "AnalyticsWorker", "DataFiles", "Examples", "FulfillmentWorker", "InventoryWorker", "LoyaltyWorker",
            "NotificationWorker", "OrderEvents", "OrderService", "ProductCatalog", "RabbitMQ", "ServiceKit",
            "ServiceKitTesting", "SMTP", "WebhooksWorker", hummingbird, logging, system,
        ]
    ),
    tests("OperationsTests", ["Operations", "OrderCtl", "OrderEvents", "RabbitMQ", "ServiceKit"]),
    tests(
        "DashboardTests",
        ["Dashboard", "Operations", "OrderEvents", "ProductCatalog", "RabbitMQ", "ServiceKit", system]
    ),
    tests(
        "LocalSystemTests",
        [
            "BrokerNode", "LocalSystem", "Operations", "OrderCtl", "OrderEvents", "RabbitMQ", "ServiceKit", arguments,
            system,
        ]
    ),
    tests("OrderCtlTests", ["Curl", "Operations", "OrderCtl", "OrderEvents", "RabbitMQ", "ServiceKit", arguments]),
    tests(
        "BrokerTests",
        ["BrokerNode", "Curl", "Operations", "OrderEvents", "RabbitMQ", "ServiceKit", lifecycle, logging, system]
    ),
    tests(
        "FaultTests",
        ["BrokerNode", "Curl", "OrderEvents", "OrderPlan", "RabbitMQ", "ServiceKit", logging, system]
    ),
    tests(
        "EndToEndTests",
        [
            "BrokerNode", "Curl", "Operations", "OrderEvents", "OrderPlan", "RabbitMQ", "ServiceKit", "SMTP",
            logging, system,
        ]
    ),
    .testTarget(
        name: "CompatibilityTests",
        dependencies: [
            "AnalyticsWorker", "FulfillmentWorker", "InventoryWorker", "NotificationWorker", "Operations",
            "OrderService", "ServiceKit", "TestSupport", system,
        ],
        exclude: ["Releases"],
        swiftSettings: settings
    ),
    // The service of the baseline release, built as in a user's package: with the public API and the default settings.
    .executableTarget(
        name: "ReadmeService",
        dependencies: ["OrderEvents", "ServiceKit"],
        path: "Tests/CompatibilityTests/Releases/1664028e/ReadmeService",
        packageAccess: false
    ),
    .executableTarget(
        name: "JobWorker",
        dependencies: ["OrderEvents", "ServiceKit"],
        path: "Tests/Programs/JobWorker",
        packageAccess: false
    ),
    // Load generators and the soak test. They do not use TestSupport, because swift-testing has no static library.
    .executableTarget(
        name: "Laboratory",
        dependencies: [
            "Curl", "OrderEvents", "OrderPlan", "QueueDepths", "RabbitMQ", "ServiceKit", arguments, logging, nioCore,
            nioHTTP1, nioPosix, signals, subprocess, system,
        ],
        path: "Tests/Programs/Laboratory",
        swiftSettings: settings
    ),
    // Runs the fuzz tests over their saved inputs.
    .testTarget(
        name: "FuzzerTests",
        dependencies: fuzzedModules + ["TestSupport"],
        path: "Tests/Fuzzers",
        exclude: ["Corpus", "Program", "leaks.txt"],
        sources: ["Bodies", "CorpusTests.swift"],
        swiftSettings: settings
    ),
]

// MARK: - Builds of the scripts in Config and Tests/Scripts

// `Config/build` disables the index store, but SwiftPM cannot build tests without an index of the test targets.
if let store = Context.environment["ORDER_EVENTS_TEST_INDEX"] {
    let index = SwiftSetting.unsafeFlags(["-index-store-path", store, "-index-ignore-system-modules"])
    for target in package.targets where target.isTest {
        target.swiftSettings = (target.swiftSettings ?? []) + [index]
    }
}

// `swift build` builds either one product or all targets, so `Config/run` and the release build remove the targets that
// no program needs.
if Context.environment["ORDER_EVENTS_PROGRAMS_ONLY"] != nil {
    let unneeded = ["Examples", "ServiceKitTesting"]
    package.products.removeAll { unneeded.contains($0.name) }
    package.targets.removeAll { $0.isTest || $0.path?.hasPrefix("Tests/") == true || unneeded.contains($0.name) }
}

// `Tests/Scripts/fuzz` sets this to the path of libFuzzer. The fuzz tests become a program with a `main` of its own,
// so the programs that it links become libraries.
if let fuzzerLibrary = Context.environment["ORDER_EVENTS_FUZZER_LIBRARY"] {
    let programs = package.products.flatMap { ($0 as? Product.Executable)?.targets ?? [] }
    package.products = []
    package.targets.removeAll { $0.name == "FuzzerTests" }
    package.targets.append(
        .executableTarget(
            name: "Fuzz",
            dependencies: fuzzedModules,
            path: "Tests/Fuzzers",
            exclude: ["Corpus", "CorpusTests.swift", "leaks.txt"],
            sources: ["Bodies", "Program"],
            swiftSettings: settings,
            linkerSettings: [.unsafeFlags(["-sanitize=address", fuzzerLibrary, "-lstdc++"])]
        )
    )
    package.targets = package.targets.map { target in
        target.swiftSettings?.append(.unsafeFlags(["-sanitize=fuzzer,address", "-enable-testing"]))
        guard programs.contains(target.name) else { return target }
        let renamed = ["-Xfrontend", "-entry-point-function-name", "-Xfrontend", "\(target.name)_main"]
        return .target(
            name: target.name,
            dependencies: target.dependencies,
            path: target.path,
            exclude: target.exclude,
            packageAccess: target.packageAccess,
            swiftSettings: (target.swiftSettings ?? []) + [.unsafeFlags(["-parse-as-library"] + renamed)]
        )
    }
}
