"""Times the commands and pages of a researcher, a steward and a pathologist, and prints the seconds of each.

It runs in an empty folder. Three hospitals have small painted slides, and an agreement.
"""

import argparse
import csv
import random
import shlex
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path

from browsing import Browser, find

PATIENTS = {"alder": 50, "birch": 25, "cedar": 25}
ALDER = "data/alder/slides data/alder/patients.csv"
BIRCH = "--slides data/birch/slides --table data/birch/patients.csv"
MAP = Path(__file__).parents[2] / "samples" / "tutorial" / "map.yaml"


def report(name: str, seconds: float) -> None:
    print(f"{seconds:8.1f}  {name}", flush=True)


class Lamella:
    def __init__(self, command: str, services: ExitStack) -> None:
        self.command = shlex.split(command)
        self.services = services

    def run(self, line: str, typed: str = "") -> str:
        done = subprocess.run([*self.command, *shlex.split(line)], input=typed, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            print(f"'{line}' ended with {done.returncode}: {done.stderr}", flush=True)
        return done.stdout

    def time(self, line: str) -> str:
        began = time.perf_counter()
        output = self.run(line)
        report(line, time.perf_counter() - began)
        return output

    def start(self, line: str, ready: str) -> str:
        """Starts a service, and returns the first text of its log that fits a pattern."""
        log = Path("-".join(line.replace("/", " ").split()[:3]) + ".log")
        output = self.services.enter_context(log.open("w"))
        service = self.services.enter_context(subprocess.Popen([*self.command, *line.split()], stdout=output, stderr=output))
        self.services.callback(service.terminate)
        while True:
            try:
                return find(ready, log.read_text())
            except ValueError:
                if service.poll() is not None:
                    raise
                time.sleep(0.2)


def make_hospital(lamella: Lamella, name: str, patients: int) -> None:
    folder = Path("data", name)
    lamella.run(f"slides build --hospital {name} --slides {patients} --size 1024 --out {folder}")
    chance = random.Random(name)
    with (folder / "slides.csv").open() as painted, (folder / "patients.csv").open("w") as table:
        table.write("patient,age,ki67,response\n")
        for row in csv.DictReader(painted):
            responds = chance.random() < (0.8 if row["label"] == "1" else 0.2)
            table.write(f"{row['patient']},{chance.randint(35, 85)},{chance.randint(5, 60)},{'yes' if responds else 'no'}\n")
    (folder / "map.yaml").write_text(MAP.read_text())


def time_pages(title: str, browser: Browser, start: str) -> None:
    for kind, seconds in browser.visit_all(start):
        report(f"{title}: {kind}", seconds)


def time_pilot(lamella: Lamella) -> None:
    pilot = f"pilot {ALDER} --outcome response --predictors age ki67 node --encoder built-in --yes --out pilot"
    lamella.time(f"{pilot} --open false")
    lamella.time(f"pilot {ALDER} --yes --out pilot --open false")
    lamella.time(f"validate pilot {BIRCH} --yes")
    lamella.time(f"predict pilot {BIRCH} --out predictions")
    lamella.time("passport give pilot")
    lamella.time("passport check pilot/results/passport")
    lamella.time("study question pilot/study.yaml")
    time_pages("pilot", Browser(), lamella.start(f"{pilot} --port 17479", r"(http://\S+)"))


def time_simulation(lamella: Lamella) -> None:
    lamella.time("slides scan data/alder/slides")
    for name in PATIENTS:
        lamella.time(f"slides extract data/{name}/slides --table data/{name}/patients.csv --out data/{name}/store")
    lamella.time("slides report data/alder/store")
    lamella.time("bags export data/alder/store --as clam --out exported")
    inputs = "--table data/alder/patients.csv --bags data/alder/store"
    lamella.time(f"study new {inputs} --outcome response --predictors age ki67 node --out one.yaml")
    lamella.time("study check one.yaml --data data/alder --set title=Response question=Who?")
    lamella.time("simulate one.yaml --data data/alder --out results --set title=Response question=Who?")
    lamella.time("compare results pilot/results")
    lamella.time("explain results --data data/alder --site site-1 --out cases")
    lamella.time("review-tiles make results --data data/alder --site site-1 --out tiles")


def start_federation(lamella: Lamella) -> None:
    lamella.run("coordinator init hub --federation waits --address 127.0.0.1:17443 --listen 127.0.0.1:17443")
    lamella.start("coordinator run hub", "(17443)")
    for name in PATIENTS:
        words = find("^  (.+)", lamella.run(f"site join {name}", typed=lamella.run(f"coordinator invite hub {name}")))
        lamella.run(f"coordinator admit hub {name} {words}")
        lamella.run(f"site policy {name} --agreement Made-up")
        lamella.start(f"site run {name} --data data/{name}", "([Cc]onnected)")
        lamella.time(f"site cohort add {name} all --map data/{name}/map.yaml")


def time_study(lamella: Lamella) -> None:
    lamella.time("study ask pilot/study.yaml --at hub --purpose Timing --by Researcher")
    for name in PATIENTS:
        lamella.time(f"site answer {name} response --cohort all --by Steward --yes")
    lamella.time("study answers response --at hub")
    lamella.time("study new --answers response --at hub --predictors age ki67 node --agreement --out response.yaml")
    lamella.time("study rehearse response.yaml --out rehearsal")
    lamella.time("study dossier response.yaml --out dossier")
    lamella.time("study propose response.yaml --at hub --purpose Timing --by Researcher")
    for name in PATIENTS:
        lamella.time(f"site check {name} response --cohort all")
        dossier = lamella.time(f"site review {name} response --cohort all --out dossier-{name}").splitlines()[0]
        lamella.time(f"site approve {name} response --cohort all --by Steward --role steward --yes --dossier {dossier}")
    for line in ("watch response", "status response", "fetch response --out fetched", "update response --out update.yaml"):
        lamella.time(f"study {line} --at hub")
    lamella.time("study evaluate fetched/passport --sites cedar --out validation.yaml")
    lamella.time("ledger verify fetched/ledger.txt")
    lamella.time("ledger report fetched/ledger.txt --study response --out again")


def time_hospital(lamella: Lamella) -> None:
    for line in ("status alder", "questions alder", "roll-call alder", "roster alder response", "result alder response"):
        lamella.time(f"site {line}")
    lamella.time("site explain alder fetched/passport --cohort all --out explained")
    lamella.time("site predict alder response --table patients.csv --slides slides")
    lamella.time("site egress show alder")
    lamella.time("site egress verify alder")
    lamella.time("ledger show alder --touched-by alder-001")
    lamella.start("site viewer alder --listen 127.0.0.1:17482", "(17482)")
    consoles = {
        "coordinator console hub --listen 127.0.0.1:17480": ["operator", "researcher"],
        "site console alder --listen 127.0.0.1:17481": ["administrator", "steward", "pathologist"],
    }
    for line, roles in consoles.items():
        browser = Browser()
        link = lamella.start(line, r"(http://\S+/welcome\?link=[\w-]+)")
        browser.create_account(link, roles)
        time_pages(line.split()[0], browser, link.split("welcome")[0])
    lamella.time("site cohort exclude alder all alder-001 --by Steward")
    lamella.time("site purge alder response")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("lamella", help="the command that starts Lamella")
    parser.add_argument("--times", type=int, default=1, help="a multiple of the usual 100 patients")
    arguments = parser.parse_args()
    with ExitStack() as services:
        lamella = Lamella(arguments.lamella, services)
        for name, patients in PATIENTS.items():
            make_hospital(lamella, name, arguments.times * patients)
        time_pilot(lamella)
        time_simulation(lamella)
        start_federation(lamella)
        time_study(lamella)
        time_hospital(lamella)


if __name__ == "__main__":
    main()
