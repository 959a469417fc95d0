"""Runs the system on four hosts, places orders while hosts and programs fail, and looks for lost and repeated effects.

Each host is a network namespace. They are connected by a bridge:

    host 1  PostgreSQL, RabbitMQ
    host 2  RabbitMQ, order service, inventory worker
    host 3  RabbitMQ, order service, inventory worker
    host 4  inventory worker

Run it with Tests/Scripts/laboratory hosts. It requires root.
"""
import argparse, base64, functools, glob, http.client, json, os, shutil, signal, subprocess, sys, tempfile, threading, time, urllib.request

from harness import basics
from harness.basics import ROOT, run

options = argparse.ArgumentParser()
options.add_argument("--programs", required=True, help="directory with the programs")
options.add_argument("--minutes", type=float, default=5)
options.add_argument("--rate", type=int, default=200, help="orders per second")
options = options.parse_args()

HOSTS = {number: f"10.99.0.{number}" for number in (1, 2, 3, 4)}
BROKERS = [HOSTS[1], HOSTS[2], HOSTS[3]]
ORDER_SERVICES = [HOSTS[2], HOSTS[3]]
folder = tempfile.mkdtemp(prefix="hosts-")
os.chmod(folder, 0o755)
started = time.monotonic()
processes = {}
isStopping = False


def log(text):
    print(f"{time.monotonic() - started:6.1f} s  {text}", flush=True)


eventually = functools.partial(
    basics.eventually, pause=0.5, ignoring=(AssertionError, OSError, http.client.HTTPException))
ANY_CODE = range(256)


# Network

def connect_hosts():
    run("ip", "link", "add", "oe-bridge", "type", "bridge")
    run("ip", "addr", "add", "10.99.0.254/24", "dev", "oe-bridge")
    run("ip", "link", "set", "oe-bridge", "up")
    for number, address in HOSTS.items():
        name = f"oe-{number}"
        run("ip", "netns", "add", name)
        run("ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", name)
        run("ip", "link", "set", name, "master", "oe-bridge", "up")
        run("ip", "-n", name, "addr", "add", f"{address}/24", "dev", "eth0")
        for device in ("eth0", "lo"):
            run("ip", "-n", name, "link", "set", device, "up")


def disconnect_hosts():
    for number in HOSTS:
        # All processes on the host, also those that its programs have started.
        for pid in run("ip", "netns", "pids", f"oe-{number}", codes=ANY_CODE).split():
            run("kill", "-KILL", pid, codes=ANY_CODE)
        run("ip", "netns", "delete", f"oe-{number}", codes=ANY_CODE)
        run("ip", "link", "delete", f"oe-{number}", codes=ANY_CODE)
    run("ip", "link", "delete", "oe-bridge", codes=ANY_CODE)


# Programs

def start(name, host, command, environment={}, user=None):
    """Starts a program, and starts it again whenever it ends."""
    prefix = ["ip", "netns", "exec", f"oe-{host}"]
    if user:
        prefix += ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups"]
    path = {"PATH": "/usr/lib/rabbitmq/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8"}

    def keep_running():
        while not isStopping:
            with open(f"{folder}/{name}.log", "a") as output:
                process = subprocess.Popen(
                    prefix + command, env=path | environment, cwd=ROOT, stdout=output, stderr=output,
                    start_new_session=True)
            processes[name] = process
            process.wait()
            time.sleep(2)

    threading.Thread(target=keep_running, daemon=True).start()


def end(name, number=signal.SIGKILL):
    # The process is the leader of its group, because it has a session of its own.
    os.killpg(processes[name].pid, number)


def start_broker(host):
    home = f"{folder}/rabbitmq-{host}"
    os.makedirs(f"{home}/conf.d")
    os.makedirs(f"{home}/log")
    shutil.copy(f"{ROOT}/Config/rabbitmq/rabbitmq.conf", home)
    shutil.copy(f"{ROOT}/Config/rabbitmq/enabled_plugins", home)
    nodes = "".join(
        f"cluster_formation.classic_config.nodes.{n + 1} = rabbit@{address}\n" for n, address in enumerate(BROKERS))
    with open(f"{home}/conf.d/50-node.conf", "w") as file:
        file.write(
            "definitions.import_backend = local_filesystem\n"
            f"definitions.local.path = {folder}/logins/broker/definitions.json\n"
            "cluster_formation.peer_discovery_backend = classic_config\n"
            f"{nodes}cluster_partition_handling = pause_minority\n"
            "vm_memory_high_watermark.absolute = 1GB\ndisk_free_limit.absolute = 64MB\n")
    cookie = f"{home}/.erlang.cookie"
    with open(cookie, "w") as file:
        file.write("HOSTS")
    os.chmod(cookie, 0o400)
    start(f"rabbitmq-{host}", host, ["/usr/lib/rabbitmq/bin/rabbitmq-server"], {
        "HOME": home, "RUNNING_UNDER_SYSTEMD": "true", "RABBITMQ_CONF_ENV_FILE": "/dev/null",
        "RABBITMQ_USE_LONGNAME": "true", "RABBITMQ_NODENAME": f"rabbit@{HOSTS[host]}",
        "RABBITMQ_MNESIA_BASE": f"{home}/data", "RABBITMQ_LOG_BASE": f"{home}/log",
        "RABBITMQ_CONFIG_FILE": f"{home}/rabbitmq.conf", "RABBITMQ_CONFIG_FILES": f"{home}/conf.d",
        "RABBITMQ_ENABLED_PLUGINS_FILE": f"{home}/enabled_plugins", "RABBITMQ_PID_FILE": f"{home}/pid",
    })


def start_database():
    data = f"{folder}/postgresql"
    programs = sorted(glob.glob("/usr/lib/postgresql/*/bin"))[-1]
    os.makedirs(data)
    shutil.chown(data, "postgres", "postgres")
    run("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", f"{programs}/initdb", "--auth=trust",
        f"--pgdata={data}", "--encoding=UTF8", "--locale=C", cwd=data)
    with open(f"{data}/pg_hba.conf", "a") as file:
        file.write("host all all 10.99.0.0/24 trust\n")
    start("postgresql", 1, [f"{programs}/postgres", "-D", data, "-c", "listen_addresses=*", "-c", "max_connections=200",
                            "-c", f"unix_socket_directories={data}"], user="postgres")
    eventually("PostgreSQL responds", lambda: sql("SELECT 1") == "1")


def sql(statement, database="postgres"):
    return run("psql", "-h", HOSTS[1], "-U", "postgres", "-d", database, "-Atqc", statement).strip()


def secret(user, name):
    with open(f"{folder}/logins/{user}/{name}") as file:
        return file.read().strip()


def environment(service):
    login = secret(service, "url").split("@")[0]
    result = {
        "RABBITMQ_URL": ",".join(f"{login}@{address}:5672" for address in BROKERS),
        "HTTP_KEYS": "open," + secret(service, "keys"), "HTTP_HOST": "0.0.0.0", "ADMIN_HOST": "0.0.0.0",
        "ADMIN_PORT": "9100", "CATALOG_FILE": f"{folder}/catalog.csv", "LOG_FORMAT": "json",
    }
    return result | ({} if service == "operator" else {"DATABASE_URL": secret(service, "database")})


def start_system():
    run(f"{options.programs}/orderctl", "broker", "logins", "--into", f"{folder}/logins", "--address", "any:5672",
        "--database", f"{HOSTS[1]}:5432/shop", cwd=ROOT)
    with open(f"{folder}/catalog.csv", "w") as file:
        file.write("product_id,name,stock\n1,Laptop,100000000\n")
    start_database()
    sql("CREATE DATABASE shop")
    run("psql", "-h", HOSTS[1], "-U", "postgres", "-d", "shop", "-qf", f"{folder}/logins/postgresql/logins.sql")
    for host in (1, 2, 3):
        start_broker(host)
    eventually("three brokers form a cluster",
               lambda: sum(node["running"] for node in management("nodes")) == 3, timeout=180)
    # A node reports that it runs before it can declare queues.
    eventually("the queues are declared", lambda: run(
        f"{options.programs}/orderctl", "topology", "apply", cwd=folder,
        env=environment("operator") | {"CONFIG_DIRECTORY": f"{ROOT}/Config"}) is not None)
    for host in (2, 3):
        start(f"order-service-{host}", host, [f"{options.programs}/order-service"], environment("order-service"))
    for host in (2, 3, 4):
        start(f"inventory-worker-{host}", host, [f"{options.programs}/inventory-worker"], environment("inventory"))
    for address in ORDER_SERVICES:
        eventually(f"the order service at {address} is ready", lambda: urllib.request.urlopen(
            f"http://{address}:8001/health/ready", timeout=2).status == 200)


def management(path):
    """Asks the first broker that responds within a minute."""
    login = secret("operator", "url").removeprefix("amqp://").split("@")[0]
    header = {"Authorization": "Basic " + base64.b64encode(login.encode()).decode()}
    for attempt in range(12):
        try:
            url = f"http://{BROKERS[attempt % 3]}:15672/api/{path}"
            return json.load(urllib.request.urlopen(urllib.request.Request(url, headers=header), timeout=5))
        except OSError as error:
            problem = error
            time.sleep(0.5)
    raise problem


# Load

accepted, longest, repeated = [], 0.0, 0
lock = threading.Lock()


def place(key, connections):
    """Places one order. After a failure, it repeats the request with the same key at the other order service."""
    global longest, repeated
    begin, attempt = time.monotonic(), int(key)
    body = json.dumps({"user_id": 1, "product_id": 1, "quantity": 1, "price": 1})
    while time.monotonic() - begin < 30:
        address = ORDER_SERVICES[attempt % 2]
        attempt += 1
        try:
            connection = connections.get(address) or http.client.HTTPConnection(address, 8001, timeout=2)
            connections[address] = connection
            connection.request("POST", "/orders", body, {"Content-Type": "application/json", "Idempotency-Key": key})
            response = connection.getresponse()
            content = json.load(response)
            if response.status == 201:
                with lock:
                    accepted.append(content["order"]["id"])
                    longest = max(longest, time.monotonic() - begin)
                return
        except (OSError, http.client.HTTPException, ValueError):
            connections.pop(address, None)
        with lock:
            repeated += 1
        time.sleep(0.05)


def load(count):
    begin, number = time.monotonic(), iter(range(count))

    def client():
        connections = {}
        while True:
            with lock:
                order = next(number, None)
            if order is None:
                return
            time.sleep(max(0, begin + order / options.rate - time.monotonic()))
            place(str(order), connections)

    clients = [threading.Thread(target=client, daemon=True) for _ in range(64)]
    for thread in clients:
        thread.start()
    return clients


def faults(seconds):
    """Injects each fault once."""
    begin = time.monotonic()

    def wait(share):
        time.sleep(max(0, begin + seconds * share - time.monotonic()))

    wait(0.1)
    log("host 3 is disconnected for 30 s")
    run("ip", "link", "set", "oe-3", "down")
    time.sleep(30)
    run("ip", "link", "set", "oe-3", "up")
    wait(0.4)
    log("an order service is killed")
    end("order-service-2")
    wait(0.55)
    leader = management("queues/%2F/inventory")["leader"]
    host = next(number for number, address in HOSTS.items() if leader.endswith(address))
    log(f"the leader of the queue inventory, on host {host}, is killed")
    end(f"rabbitmq-{host}")
    wait(0.75)
    log("PostgreSQL is restarted")
    end("postgresql", signal.SIGINT)


def verify(count):
    def number(statement):
        return int(sql(statement, "shop"))

    eventually("all orders are handled", lambda: number(
        "SELECT (SELECT count(*) FROM \"order-service\".orders) - (SELECT count(*) FROM inventory.event_receipts)") == 0)
    eventually("all orders are reserved", lambda: number(
        "SELECT count(*) FROM \"order-service\".orders WHERE status <> 'reserved'") == 0)
    stored = set(sql('SELECT id FROM "order-service".orders', "shop").split())
    sold = 100_000_000 - number("SELECT stock FROM inventory.stock WHERE sku = '1'")
    lost, duplicated = len(set(accepted) - stored), sold - len(stored)
    log(f"{len(accepted)} of {count} orders accepted, {repeated} requests repeated, longest {longest:.1f} s")
    log(f"{lost} orders lost, {duplicated} effects duplicated, {len(stored) - len(set(accepted))} orders without a response")
    return len(accepted) == count and lost == 0 and duplicated == 0 and longest <= 10


passed = False
try:
    connect_hosts()
    log("starting PostgreSQL, three brokers, two order services and three workers")
    start_system()
    seconds = options.minutes * 60
    count = int(seconds * options.rate)
    log(f"placing {count} orders")
    clients = load(count)
    faults(seconds)
    for client in clients:
        client.join()
    passed = verify(count)
finally:
    isStopping = True
    disconnect_hosts()
    if passed:
        shutil.rmtree(folder)
    print("PASS" if passed else f"FAIL: the logs are in {folder}")
sys.exit(0 if passed else 1)
