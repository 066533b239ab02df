#!/usr/bin/env bash
# Builds the images of both bundles, and runs a study with a coordinator and three sites by the bundles' Compose files.
# Arguments: a folder with ROLE/bundle.tar.gz for both roles, and the root folder of a Debian 12.
# It runs in a network and with mounts of its own, and keeps images, containers and volumes in that folder.
set -euo pipefail
[[ ${3-} == inside ]] || exec unshare --net --mount "$0" "$1" "$2" inside
here=$(cd -- "$(dirname -- "$0")" && pwd)
base=$(readlink -f -- "$2")
cd -- "$1"
work=$PWD address=192.0.2.10 sites=(alder birch cedar)
# shellcheck source=eng/bundle/check-console-containers.sh
source "$here/check-console-containers.sh"

step() { echo "== $1 ($SECONDS s)"; }

fail() { echo "$1" >&2; exit 1; }

# Repeats a command until it succeeds. Arguments: what is awaited, command.
eventually() {
  local until=$((SECONDS + 300))
  until "${@:2}" >said 2>&1; do
    ((SECONDS < until)) || fail "Timed out: $1. $(<said)"
    sleep 1
  done
}

role_of() { if [[ $1 == hub ]]; then echo coordinator; else echo site; fi; }

container_of() { echo "$1_$(role_of "$1")_1"; }

# Arguments: machine, arguments of Compose.
compose() { (cd -- "$1" && podman-compose -p "$1" "${@:2}" 2>>../compose.log); }

# Runs a command in a machine's running container.
lamella() { podman exec -i "$(container_of "$1")" lamella "${@:2}"; }

prints() { [[ $("${@:2}" || true) == *$1* ]]; }

set_up_podman() {
  mount -t tmpfs tmpfs /run
  mkdir -p engine /var/lib/containers
  mount -t tmpfs tmpfs /var/lib/containers
  export CONTAINERS_CONF=$work/engine/containers.conf CONTAINERS_STORAGE_CONF=$work/engine/storage.conf
  printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "/run/storage"\n' "$work/engine/storage" >"$CONTAINERS_STORAGE_CONF"
  # Podman's default limits are higher than some build machines allow.
  cat >"$CONTAINERS_CONF" <<TEXT
[containers]
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "none"
lock_type = "file"
[network]
network_backend = "netavark"
network_config_dir = "$work/engine/networks"
TEXT
  trap tear_down EXIT
  ip link set lo up
  ip address add "$address/32" dev lo
}

tear_down() {
  local status=$? machine
  if ((status != 0)); then
    tail -n 20 compose.log || true
    for machine in hub "${sites[@]}"; do podman logs --tail 15 "$(container_of "$machine")" || true; done
  fi >&2
  podman rm --all --force --time 0 >/dev/null
}

build_images() {
  local role container
  container=$(buildah from scratch)
  buildah add --quiet "$container" "$base" / >/dev/null
  buildah commit --quiet --rm "$container" localhost/base >/dev/null
  for role in coordinator site; do
    mkdir -p "$role/unpacked"
    tar -C "$role/unpacked" --strip-components 1 -xzf "$role/bundle.tar.gz"
    buildah build --quiet --isolation chroot --build-arg BASE=localhost/base -f "$role/unpacked/containers/Containerfile" \
      -t "$(sed -n 's/^ *image: //p' "$role/unpacked/containers/compose.yaml" | uniq)" "$role/unpacked"
  done
}

prepare() {
  mkdir -p "$1/data"
  cp -- "$(role_of "$1")/unpacked/containers/compose.yaml" "$1"
}

start_coordinator() {
  prepare hub
  cp -- "$here/check-containers.yaml" hub/data/study.yaml
  compose hub run --rm --no-deps -T coordinator coordinator init hub --federation check --address "$address:7443"
  compose hub up -d >/dev/null
  eventually "the coordinator answers" lamella hub coordinator status hub
}

# Arguments: site, number of patients.
join() {
  local site=$1 count=$2
  prepare "$site"
  echo 'tables: [{file: table.csv, patient: id}]' >"$site/data/map.yaml"
  awk -v count="$count" 'BEGIN { print "id,a,b,y"; for (i = 0; i < count; i++) printf "p%03d,%d,%d,%d\n", i, i % 5, i % 7, i % 2 }' \
    >"$site/data/table.csv"
  lamella hub coordinator invite hub "$site" </dev/null | sed -n 1p | compose "$site" run --rm --no-deps -T site site join site >joined
  grep -E '^  [a-z]+( [a-z]+){5}$' joined | lamella hub coordinator admit hub "$site"
  compose "$site" up -d >/dev/null
}

approve() {
  local site=$1 dossier
  lamella "$site" site policy site --agreement "Agreement of the check" >/dev/null
  eventually "the study reaches $site" prints "Study check" lamella "$site" site status site
  lamella "$site" site cohort add site all --map /srv/data/map.yaml
  dossier=$(lamella "$site" site review site check --cohort all --out dossier | sed -n 1p)
  lamella "$site" site approve site check --cohort all --by "Dr Steward" --role "data steward" --yes --dossier "$dossier"
}

is_under_way() { [[ $(lamella hub study status check --at hub) =~ (running|waiting),\ round\ ([0-9]+) ]] && ((BASH_REMATCH[2] >= 3)); }

# Arguments: machine, the program of its first process.
prove_service() {
  local pid
  pid=$(podman inspect --format '{{.State.Pid}}' "$(container_of "$1")")
  [[ $(readlink "/proc/$pid/exe") == */$2 ]] || fail "$1 runs another program than $2."
  [[ $(awk '/^(Uid|CapBnd|NoNewPrivs):/ { printf "%s ", $2 }' "/proc/$pid/status") == "10001 0000000000000000 1 " ]] ||
    fail "$1 runs with privileges."
}

umask 022
set_up_podman
step "the images are built without a network"
build_images

step "a coordinator starts, and three sites join"
start_coordinator
for i in "${!sites[@]}"; do join "${sites[i]}" $((200 + 20 * i)); done

step "two consoles and a viewer start, and the first accounts are set up"
start_consoles

step "each hospital approves a study"
lamella hub study propose /srv/data/study.yaml --at hub --purpose "To check the containers" --by "Dr Researcher" </dev/null
for site in "${sites[@]}"; do approve "$site" </dev/null; done
exec </dev/null

step "during the run, the coordinator and a site are killed, and their containers replaced"
eventually "the run is under way" is_under_way
podman pause "$(container_of cedar)" >/dev/null
lamella hub study fetch check --at hub --out before
is_under_way || fail "The run ended before the restart."
for machine in hub alder; do
  podman rm --force --time 0 "$(container_of "$machine")" >/dev/null
  compose "$machine" up -d >/dev/null
done
podman unpause "$(container_of cedar)" >/dev/null
eventually "the coordinator answers" lamella hub coordinator status hub
timeout 900 podman exec "$(container_of hub)" lamella study watch check --at hub | tail -n 3

step "the study is complete, and nothing is lost"
lamella hub study status check --at hub | tee status
[[ $(<status) == *completed* && $(<status) != *"without some sites"* ]] || fail "The study has not completed with all sites."
lamella hub study fetch check --at hub --out fetched
lamella hub ledger verify fetched/ledger.txt
podman exec "$(container_of hub)" sh -ec \
  'ls fetched/report.html fetched/models/federated-*; cmp -n "$(wc -c <before/ledger.txt)" before/ledger.txt fetched/ledger.txt'
for site in "${sites[@]}"; do lamella "$site" site egress verify site; done

step "services run without root, and workers in the sandbox"
prove_service hub Lamella.Coordinator.Program
for site in "${sites[@]}"; do
  prove_service "$site" Lamella.Site.Program
  prints "runs in a sandbox" lamella "$site" site status site || fail "$site has no sandbox."
done

step "the consoles have outlived the replaced containers, and the viewer shows a study with slides"
prove_consoles
echo "Every check of the containers passed."
