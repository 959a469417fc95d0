"""Calls the management API of a running `orderctl up`.

management.py UP.JSON purge QUEUE [VIRTUAL_HOST]   empties a queue
management.py UP.JSON remove QUEUE VIRTUAL_HOST     deletes a queue, if it exists
management.py UP.JSON create VIRTUAL_HOST           creates a virtual host, with all permissions for the operator
management.py UP.JSON delete VIRTUAL_HOST           deletes it with its queues
management.py UP.JSON forget                        deletes the records of all databases, so that services can start with new ones
"""

import base64
import contextlib
import json
import sys
import urllib.error
import urllib.parse
import urllib.request


def main() -> None:
    with open(sys.argv[1], encoding="utf-8") as file:
        up = json.load(file)
    broker = urllib.parse.urlsplit(up["rabbitmq"])
    management = urllib.parse.urlsplit(up["management"])
    login = f"{urllib.parse.unquote(broker.username)}:{urllib.parse.unquote(broker.password)}"
    authorization = "Basic " + base64.b64encode(login.encode()).decode()
    headers = {"Authorization": authorization, "Content-Type": "application/json"}

    def call(method: str, path: str, body: dict[str, str] | None = None) -> bytes:
        address = f"{management.scheme}://{management.hostname}:{management.port}/api/{path}"
        request = urllib.request.Request(address, json.dumps(body).encode() if body else None, headers, method=method)
        with urllib.request.urlopen(request, timeout=60) as response:
            return response.read()

    match sys.argv[2:]:
        case ["purge", queue]:
            call("DELETE", f"queues/%2F/{queue}/contents")
        case ["purge", queue, host]:
            call("DELETE", f"queues/{host}/{queue}/contents")
        case ["remove", queue, host]:
            with contextlib.suppress(urllib.error.HTTPError):
                call("DELETE", f"queues/{host}/{queue}")
        case ["create", host]:
            call("PUT", f"vhosts/{host}")
            call("PUT", f"permissions/{host}/{broker.username}", {"configure": ".*", "write": ".*", "read": ".*"})
        case ["delete", host]:
            call("DELETE", f"vhosts/{host}")
        case ["forget"]:
            for exchange in json.loads(call("GET", "exchanges?disable_stats=true")):
                if exchange["name"].endswith(".database-id"):
                    call("DELETE", f"exchanges/{urllib.parse.quote(exchange['vhost'], safe='')}/{exchange['name']}")
        case _:
            sys.exit(__doc__)


main()
