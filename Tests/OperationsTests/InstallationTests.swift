import ServiceKit
import TestSupport
import Testing

@testable import Operations

@Suite("Adapting a command to the installation", .withoutDatabase)
struct InstallationTests {
    @Test(
        "each command of a line is replaced, but no quoted argument",
        arguments: [
            (
                Installation.debianPackage,
                "orderctl orders --reference 'orderctl 1'  # an order's id; `orderctl show`",
                "sudo order-events-ctl orders --reference 'orderctl 1'  # an order's id; `sudo order-events-ctl show`"
            ),
            (.debianPackage, "orderctl up  # starts", "sudo systemctl start order-events.target  # starts"),
            (
                .debianPackage, "export RABBITMQ_URL=$(orderctl broker url)",
                "sudoedit /etc/order-events/orderctl.env  # correct RABBITMQ_URL"
            ),
            (
                .containers, "rabbitmqctl set_permissions a '.*' && orderctl topology apply",
                "docker compose exec rabbitmq rabbitmqctl set_permissions a '.*' && docker compose exec operator orderctl topology apply"
            ),
            (.containers, "curl http://a:9100/metrics", "docker compose exec operator curl http://a:9100/metrics"),
            (.other, "orderctl up  # starts", "orderctl up  # starts"),
        ]
    )
    func adapted(installation: Installation, line: String, expected: String) {
        #expect(installation.adapted(line) == expected)
    }
}
