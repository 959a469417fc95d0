"""A real mail server (aiosmtpd) for tests. A control file determines its behavior.

usage: smtp_server.py DIRECTORY [--port N] [--tls none|starttls|implicit] [--login USER PASSWORD] [--ascii]

DIRECTORY/control.json is read before each reply:
  {"mode": "accept" | "451" | "550" | "greet421" | "hang" | "keep" | "lose", "times": N}
or {"MAIL": "550 5.7.1 Not your address"}, a reply to that command; likewise "RCPT" and "DATA".
"only" limits the reply to RCPT to the addresses that contain this text.
{"delay": 0.5} takes that many seconds for each email; {"late": 3} stores it first, and replies after that time.
{"hold": true} stores it, and replies when the control file has changed.
{"concurrent": 3} refuses a fourth email at a time, and {"connections": 2} a third connection.
{"greylist": 20} defers each address for that many seconds. {"quota": 5} takes five emails per second, like Amazon SES.
{"phases": [{"seconds": 2, …}, …]} behaves as each of these in turn from the first connection on, and then accepts.
Recipients that begin with `unknown` do not exist, and those with `gone`, `nodomain`, `spam` and `full` are always refused.
`times` counts the refusals down to 0, then emails are accepted. `hang` stores no email and never replies, `keep` stores
it and never replies, `lose` stores it and closes the connection without a reply.
DIRECTORY/cert.pem and key.pem are the certificate and its key. DIRECTORY/log.jsonl has a line for each connection, login
and email. DIRECTORY/mail-N.eml contains each email as it was received.
"""
import argparse, asyncio, json, os, ssl, sys, time

from aiosmtpd.smtp import SMTP, AuthResult

parser = argparse.ArgumentParser()
parser.add_argument("directory")
parser.add_argument("--port", type=int, default=0)
parser.add_argument("--tls", default="none")
parser.add_argument("--login", nargs=2)
parser.add_argument("--ascii", action="store_true")
options = parser.parse_args()


def path(name):
    return os.path.join(options.directory, name)


def control():
    try:
        with open(path("control.json")) as file:
            wanted = json.load(file)
    except (FileNotFoundError, ValueError):
        wanted = {}
    elapsed = time.monotonic() - Server.first_connection
    for phase in wanted.get("phases", []):
        elapsed -= phase["seconds"]
        if elapsed < 0:
            return {"mode": "accept", **phase}
    return {"mode": "accept", **wanted}


def mode():
    """Returns the current mode, and decrements its count."""
    wanted = control()
    if "times" in wanted:
        if wanted["times"] <= 0:
            return "accept"
        wanted["times"] -= 1
        with open(path("control.tmp"), "w") as file:
            json.dump(wanted, file)
        os.replace(path("control.tmp"), path("control.json"))
    return wanted["mode"]


def log(event, **facts):
    with open(path("log.jsonl"), "a") as file:
        file.write(json.dumps({"event": event, **facts}) + "\n")


first_seen, accepted_at = {}, []


class Handler:
    count = 0
    in_progress = 0

    async def handle_MAIL(self, server, session, envelope, address, mail_options):
        if reply := control().get("MAIL"):
            return reply
        envelope.mail_from = address
        envelope.mail_options.extend(mail_options)
        return "250 OK"

    async def handle_RCPT(self, server, session, envelope, address, rcpt_options):
        if (reply := control().get("RCPT")) and control().get("only", "") in address:
            log("declined", recipients=[address])
            return reply.replace("<>", f"<{address}>")
        if time.monotonic() < first_seen.setdefault(address, time.monotonic()) + control().get("greylist", -1):
            return "450 4.2.0 Greylisted"
        if address.startswith(("unknown", "gone")):
            return "550 5.1.1 No such user" if address.startswith("unknown") else "550 No such user"
        if address.startswith("nodomain"):
            return "450 4.1.2 Domain not found"
        wanted = control()["mode"]
        if wanted in ("451", "550"):
            code = mode()
            if code != "accept":
                log("refused", code=code)
                text = "4.7.1 Greylisted, try again" if code == "451" else f"5.1.1 <{address}> no such user"
                return f"{code} {text}"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        recipient = envelope.rcpt_tos[0]
        reply = control().get("DATA")
        if not reply and Handler.in_progress >= control().get("concurrent", sys.maxsize):
            reply = "432 4.3.2 Concurrent connections limit exceeded"
        if not reply and "quota" in control():
            if sum(at > time.monotonic() - 1 for at in accepted_at) < control()["quota"]:
                accepted_at.append(time.monotonic())
            else:
                reply = "454 Throttling failure: Maximum sending rate exceeded."
        if not reply and recipient.startswith(("spam", "full")):
            reply = "554 5.7.1 Looks like spam" if recipient.startswith("spam") else "452 4.2.2 Mailbox is full"
        if reply:
            log("declined", recipients=envelope.rcpt_tos)
            return reply.replace("<>", f"<{recipient}>")
        wanted, late = control()["mode"], control().get("late", 0)
        if wanted == "hang" and mode() == "hang":
            log("hanging")
            await asyncio.sleep(3600)
        Handler.in_progress += 1
        try:
            await asyncio.sleep(control().get("delay", 0))
        finally:
            Handler.in_progress -= 1
        is_lost = wanted == "lose" and mode() == "lose"
        Handler.count += 1
        name = f"mail-{Handler.count}.eml"
        with open(path(name), "wb") as file:
            file.write(envelope.content)
        log(
            "mail", file=name, sender=envelope.mail_from, recipients=envelope.rcpt_tos, ehlo=session.host_name,
            tls=server.transport.get_extra_info("sslcontext") is not None, authenticated=session.authenticated, utf8="SMTPUTF8" in envelope.mail_options,
            lost=is_lost,
        )
        while control().get("hold"):
            await asyncio.sleep(0.05)
        await asyncio.sleep(late)
        if wanted == "keep" and mode() == "keep":
            await asyncio.sleep(3600)
        if is_lost:
            server.transport.abort()
        return "250 OK"


sessions = set()


class Server(SMTP):
    first_connection = 0

    def connection_lost(self, error):
        if self in sessions:
            sessions.remove(self)
            super().connection_lost(error)

    def connection_made(self, transport):
        Server.first_connection = Server.first_connection or time.monotonic()
        wanted = control()["mode"]
        log("connection", mode=wanted)
        if wanted == "greet421" or len(sessions - {self}) >= control().get("connections", sys.maxsize):
            transport.write(b"421 4.3.2 Not now\r\n")
            transport.close()
            return
        sessions.add(self)
        super().connection_made(transport)


def authenticate(server, session, envelope, mechanism, data):
    good = [data.login.decode(), data.password.decode()] == options.login
    log("login", mechanism=mechanism, good=good)
    return AuthResult(success=good, handled=False)


async def main():
    context = None
    if options.tls != "none":
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(path("cert.pem"), path("key.pem"))

    def factory():
        return Server(
            Handler(), hostname="mail.test", enable_SMTPUTF8=not options.ascii,
            tls_context=context if options.tls == "starttls" else None,
            require_starttls=options.tls == "starttls",
            authenticator=authenticate if options.login else None, auth_required=options.login is not None,
            auth_require_tls=options.tls == "starttls",
        )

    loop = asyncio.get_running_loop()
    server = await loop.create_server(
        factory, "127.0.0.1", options.port, ssl=context if options.tls == "implicit" else None
    )
    print("listening on", server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()


try:
    asyncio.run(main())
except KeyboardInterrupt:
    sys.exit(0)
