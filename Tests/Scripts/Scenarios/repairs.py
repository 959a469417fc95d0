"""What `orderctl` does to the queues of a service when it repairs many messages, is repeated, or is interrupted."""

import datetime
import json
import random
import signal
import subprocess
import unittest

import pika
from harness.basics import TIMEOUT, eventually, run
from harness.ports import reserve
from harness.settlements import SettlementProxy
from harness.system import PROGRAMS, System


class QueueTest(unittest.TestCase):
    """The queues of the service `shop`, without a worker or an order service."""

    def setUp(self):
        self.system = self.enterContext(System.current(None))
        self.url = self.system.settings["RABBITMQ_URL"]
        self.settings = {
            "RABBITMQ_URL": self.url,
            "MANAGEMENT_URL": self.system.management,
            "ORDER_SERVICE_URL": f"http://127.0.0.1:{reserve()}",
            "DASHBOARD_DATABASE": f"sqlite:{self.system.directory}/dashboard.db",
            "RETRY_DELAYS": "10s",
        }
        self.orderctl("topology", "apply", "shop")
        self.channel = self.enterContext(pika.BlockingConnection(pika.URLParameters(f"{self.url}?heartbeat=0"))).channel()

    def orderctl(self, *arguments, **settings):
        return run(PROGRAMS / "orderctl", *arguments, env=self.settings | settings, cwd=self.system.directory)

    def publish(self, queue, **properties):
        self.channel.basic_publish("", queue, "{}", pika.BasicProperties(delivery_mode=2, **properties))

    def count(self, queue):
        return self.channel.queue_declare(queue, passive=True).method.message_count

    def await_count(self, queue, count):
        eventually(f"the length of {queue}", lambda: self.count(queue), count, timeout=30)


class DeadLetters(QueueTest):
    def fill(self, numbers):
        """A higher number has failed later."""
        for number in numbers:
            time = datetime.datetime.fromtimestamp(number, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.000Z")
            kind = "odd" if number % 2 else "even"
            self.publish("shop.dead", message_id=str(number), type=kind, headers={"retry-last-failed-at": time})
        self.await_count("shop.dead", len(numbers))

    def repair(self, verb, *arguments, **settings):
        return json.loads(self.orderctl("dead-letters", verb, "shop", "--json", *arguments, **settings))

    def ids(self):
        return [letter["id"] for letter in self.repair("list")]

    def take_replayed(self, count):
        self.await_count("shop", count)
        return [int(self.channel.basic_get("shop", auto_ack=True)[1].message_id) for _ in range(count)]

    def test_messages_are_settled_in_the_order_of_their_delivery(self):
        numbers = range(3_000)
        selections = [([], numbers), (["--type=odd"], numbers[1::2]), (["--limit=1500"], numbers[:1_500])]
        for verb, everything in [("replay", []), ("discard", ["--all"])]:
            for arguments, selected in selections:
                with self.subTest(verb=verb, arguments=arguments), SettlementProxy(self.url) as proxy:
                    self.channel.queue_purge("shop.dead")
                    self.fill(random.Random(1).sample(numbers, len(numbers)))
                    expected = [str(number) for number in selected]
                    self.assertEqual(self.repair(verb, *everything, *arguments, "--dry-run")["ids"], expected)
                    result = self.repair(verb, *everything, *arguments, RABBITMQ_URL=proxy.url)
                    self.assertEqual((result["ids"], result["done"]), (expected, len(expected)))
                    self.assertEqual(self.ids(), [str(number) for number in numbers if number not in selected])
                    # The command ends with two gets, whose messages it returns.
                    self.assertLessEqual(sum(count > 0 for count in proxy.skipped), 2)

    def test_a_list_keeps_the_order_of_the_queue(self):
        self.fill(range(12_000))
        self.ids()
        self.await_count("shop.dead", 12_000)
        self.channel.basic_qos(prefetch_count=0)
        messages = self.channel.consume("shop.dead", inactivity_timeout=TIMEOUT)
        for number in range(12_000):
            method, properties, _ = next(messages)
            self.assertEqual(int(properties.message_id), number)
            self.channel.basic_ack(method.delivery_tag)

    def test_few_messages_are_replayed_oldest_first(self):
        self.fill([2, 0, 3, 1])
        self.repair("replay")
        self.assertEqual(self.take_replayed(4), [0, 1, 2, 3])

    def interrupt_discard(self):
        with SettlementProxy(self.url, drops_acks=True) as proxy:
            command = [PROGRAMS / "orderctl", "dead-letters", "discard", "shop", "--all"]
            settings = self.settings | {"RABBITMQ_URL": proxy.url}
            with subprocess.Popen(command, env=settings, cwd=self.system.directory) as child:
                has_ack = proxy.has_ack.wait(TIMEOUT)
                child.send_signal(signal.SIGINT)
            self.assertTrue(has_ack)

    def check_restore(self, discard_again):
        """Messages without an id can be equal, and the broker records its own reason in `x-death`."""
        self.fill(range(1_490))
        for _ in range(10):
            self.publish("shop")
            self.await_count("shop", 1)
            self.channel.basic_reject(self.channel.basic_get("shop")[0].delivery_tag, requeue=False)
        self.await_count("shop.dead", 1_500)
        before = self.repair("list")
        self.interrupt_discard()
        self.repair("discard", *discard_again)
        self.assertEqual(self.repair("restore"), {"restored": 1_500})
        self.assertEqual(self.repair("list"), before)
        self.assertEqual(self.repair("restore"), {"restored": 0})

    def test_a_discard_is_interrupted_repeated_and_undone(self):
        self.check_restore(["--all"])

    def test_a_discard_is_undone_before_it_has_finished(self):
        self.check_restore(["--limit=144"])


class Retries(QueueTest):
    def test_a_postponed_event_is_not_delayed_again(self):
        """Like a postponed event, it has no time of a failure."""
        self.channel.confirm_delivery()
        self.publish("shop.retry.10s", message_id="postponed")
        jobs = []

        def pass_over():
            jobs.append(f"job-{len(jobs)}")
            self.publish("shop.retry.10s", message_id=jobs[-1])
            self.orderctl("jobs", "run", "shop", "--id", jobs[-1])
            return self.count("shop") > len(jobs)

        eventually("the postponed event is due", pass_over, timeout=40)
        for _ in range(len(jobs) + 1):
            _, properties, _ = self.channel.basic_get("shop", auto_ack=True)
            self.assertFalse((properties.headers or {}).get("x-delivery-count"), properties)


if __name__ == "__main__":
    unittest.main()
