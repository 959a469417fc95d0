import BrokerNode
package import Testing

/// Provides ``TestBroker/current()``, and limits the number of suites that run at a time.
///
/// Without an installed RabbitMQ, the suite is skipped; under `Config/test`, it fails.
package struct BrokerTrait: SuiteTrait, TestTrait, TestScoping {
    fileprivate enum Kind: Equatable {
        case virtualHost
        case node(additionalUsers: [String])
        case installation
    }

    fileprivate let kind: Kind

    package var isRecursive: Bool { kind != .installation }

    package func prepare(for test: Test) async throws {
        try await SuiteSelection.check(test)
        guard let installationProblem = RabbitMQNode.installationProblem else { return }
        if RequiredTool.isEnforced {
            throw TestFailure(description: installationProblem)
        }
        try await ConditionTrait.disabled(Comment(rawValue: installationProblem)).prepare(for: test)
    }

    /// A suite waits for its turn as a whole, because the wait of a test would count toward its time limit.
    package func scopeProvider(for test: Test, testCase: Test.Case?) -> BrokerTrait? {
        test.isSuite || testCase != nil ? self : nil
    }

    package func provideScope(
        for test: Test,
        testCase: Test.Case?,
        performing function: @concurrent @Sendable () async throws -> Void
    ) async throws {
        try await ThrottleTrait()
            .provideScope(for: test, testCase: testCase) {
                switch kind {
                case .virtualHost where !test.isSuite:
                    try await SharedNodes.current.withVirtualHost { broker in
                        try await TestBroker.$inScope.withValue(broker) { try await function() }
                    }
                case .node where TestBroker.inScope?.host.name == "/":
                    // The tests of the suite share its node, but not their databases. An earlier one may have stopped the node.
                    try? await TestBroker.current().host.forgetDatabases()
                    try await function()
                case .node(let users):
                    let broker = try await TestBroker.start(additionalUsers: users)
                    do {
                        try await TestBroker.$inScope.withValue(broker) { try await function() }
                    } catch {
                        await broker.stop()
                        throw error
                    }
                    await broker.stop()
                case .virtualHost, .installation:
                    try await function()
                }
            }
    }
}

extension Trait where Self == BrokerTrait {
    /// A new virtual host for each test, on a node that the suites of the process share; combine with `.serialized`.
    ///
    /// A test must change nothing outside its virtual host.
    package static var broker: BrokerTrait { BrokerTrait(kind: .virtualHost) }

    /// A node that the suite may stop, kill, pause or configure; combine with `.serialized`.
    package static var privateBroker: BrokerTrait { privateBroker(additionalUsers: []) }

    /// The same, with users in addition to those of `definitions.json`.
    package static func privateBroker(additionalUsers: [String]) -> BrokerTrait {
        BrokerTrait(kind: .node(additionalUsers: additionalUsers))
    }

    /// Requires RabbitMQ to be installed, but starts no node; the programs under test do.
    package static var brokerInstalled: BrokerTrait { BrokerTrait(kind: .installation) }
}
