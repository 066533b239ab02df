"""Opens Lamella's pages as a browser without scripts does."""

import base64
import hmac
import html
import re
import time
from collections.abc import Iterator
from urllib.error import HTTPError
from urllib.parse import urldefrag, urlencode, urljoin, urlsplit
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener

ACCEPTED = 202


def find(pattern: str, text: str) -> str:
    match = re.search(pattern, text, re.MULTILINE)
    if match is None:
        raise ValueError(f"No {pattern} in: {text[:500]}")
    return match[1]


def create_code(key: str) -> str:
    """Gets what an authenticator app shows (RFC 6238)."""
    mac = hmac.digest(base64.b32decode(key.replace(" ", "")), (int(time.time()) // 30).to_bytes(8), "sha1")
    start = mac[-1] % 16
    return f"{int.from_bytes(mac[start : start + 4]) % 2**31 % 10**6:06}"


class Browser:
    def __init__(self) -> None:
        self.opener = build_opener(HTTPCookieProcessor(), ProxyHandler({}))
        self.address = ""
        self.page = ""

    def open(self, address: str, form: bytes | None = None) -> int:
        """Opens an address, waits until its content is ready, and returns the status."""
        try:
            answer = self.opener.open(Request(address, form, {"Accept": "text/html"}))
        except HTTPError as refusal:
            self.page = ""
            return refusal.code
        self.address = answer.url
        self.page = answer.read().decode(errors="replace")
        if answer.status != ACCEPTED:
            return answer.status
        time.sleep(0.1)
        return self.open(self.address)

    def send(self, path: str, **fields: str | list[str]) -> None:
        hidden = {name: find(f'name="{name}" value="([^"]+)', self.page) for name in ("__RequestVerificationToken", "_once")}
        self.open(urljoin(self.address, path), urlencode(fields | hidden, doseq=True).encode())

    def create_account(self, link: str, roles: list[str]) -> None:
        self.open(link)
        code = create_code(find('id="key">([A-Z2-7 ]+)', self.page))
        self.send("/welcome", link=link.split("=")[1], account="timer", name="Timer", password="only for this benchmark", code=code)
        self.open(urljoin(link, "/people"))
        self.send("/people/roles", account="timer", roles=roles)

    def visit_all(self, start: str) -> Iterator[tuple[str, float]]:
        """Follows all links on this computer, and gives the seconds for one address of each kind."""
        waiting = [start]
        seen: set[str] = set()
        while waiting:
            address = waiting.pop(0)
            kind = re.sub(r"[\w-]*\d[\w-]*", "N", urlsplit(address).path).replace("/N/N/", "/N/")
            if kind in seen or "/assets/" in kind or urlsplit(address).hostname not in ("127.0.0.1", "localhost"):
                continue
            seen.add(kind)
            began = time.perf_counter()
            status = self.open(address)
            yield f"{kind} ({status})", time.perf_counter() - began

            # The page of cases gets them by a script.
            links = re.findall(r'href="([^"]+)"', self.page) + (["cases.json"] if kind.endswith("/cases") else [])
            waiting += [urldefrag(urljoin(self.address, html.unescape(link))).url for link in links]
