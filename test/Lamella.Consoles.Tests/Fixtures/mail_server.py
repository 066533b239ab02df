"""Runs aiosmtpd on loopback until its input ends. It requires STARTTLS and a password, and stores each message as a file."""

import ssl
import sys
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, AuthResult, Envelope, LoginPassword, Session

port, chain, key, password, inbox = sys.argv[1:]


class Inbox:
    """Takes messages for everybody but the mailbox "unknown"."""

    async def handle_DATA(self, _server: SMTP, _session: Session, envelope: Envelope) -> str:  # noqa: N802
        """Stores a message, or refuses it."""
        if envelope.rcpt_tos[0].startswith("unknown@"):
            return "550 No such mailbox"
        number = len(list(Path(inbox).glob("*.eml")))
        part = Path(inbox, f"{number:04}.part")
        part.write_bytes(f"X-Recipients: {', '.join(envelope.rcpt_tos)}\r\n".encode() + envelope.original_content)
        part.rename(part.with_suffix(".eml"))
        return "250 OK"


def authenticate(_server: SMTP, _session: Session, _envelope: Envelope, _mechanism: str, given: LoginPassword) -> AuthResult:
    """Accepts the one password."""
    return AuthResult(success=given.password == password.encode(), handled=False)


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
    auth_required=True,
    authenticator=authenticate,
)
controller.start()
print("ready", flush=True)
sys.stdin.read()
