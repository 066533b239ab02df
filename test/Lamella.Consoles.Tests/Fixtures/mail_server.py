"""Runs aiosmtpd on loopback until its input ends. It requires STARTTLS, and a password unless that is empty.

It stores each message as a file, and lists each login and message in attempts.txt.
"""

import ssl
import sys
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, AuthResult, Envelope, LoginPassword, Session

port, chain, key, password, inbox = sys.argv[1:]


def record(attempt: str) -> None:
    """Adds a line to the list of attempts."""
    with Path(inbox, "attempts.txt").open("a", encoding="utf-8") as attempts:
        print(attempt, file=attempts)


class Inbox:
    """Takes messages for everybody but the mailboxes "unknown" and "busy"."""

    async def handle_DATA(self, _server: SMTP, session: Session, envelope: Envelope) -> str:  # noqa: N802
        """Stores a message, or refuses it."""
        record(f"{envelope.rcpt_tos[0]} from {session.host_name}")
        if envelope.rcpt_tos[0].startswith("busy@"):
            return "451 Try again later"
        if envelope.rcpt_tos[0].startswith("unknown@"):
            return "550 No such mailbox"
        number = len(list(Path(inbox).glob("*.eml")))
        part = Path(inbox, f"{number:04}.part")
        part.write_bytes(f"X-Recipients: {', '.join(envelope.rcpt_tos)}\r\n".encode() + envelope.original_content)
        part.rename(part.with_suffix(".eml"))
        return "250 OK"


def authenticate(_server: SMTP, _session: Session, _envelope: Envelope, _mechanism: str, given: LoginPassword) -> AuthResult:
    """Accepts the one password."""
    is_right = given.password == password.encode()
    record("login" if is_right else "wrong login")
    return AuthResult(success=is_right, handled=False)


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(chain, key)
controller = Controller(
    Inbox(),
    hostname="127.0.0.1",
    port=int(port),
    server_hostname="localhost",
    ready_timeout=60,
    tls_context=context,
    require_starttls=True,
    auth_required=bool(password),
    authenticator=authenticate,
)
controller.start()
print("ready", flush=True)
sys.stdin.read()
