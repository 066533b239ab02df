#!/usr/bin/env bash
# Extracts slides on a real Slurm cluster of three nodes, and compares the bags with those of one machine. Then does it again, and kills a
# node in the middle of a slide. Each node has its own network, name, processes and /tmp, and all share one folder. It takes root.
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)
export PATH=$PATH:/usr/sbin:/sbin
((EUID == 0)) || { echo "it takes root"; exit 77; }
hash slurmctld slurmd munged ip 2>/dev/null || { echo "it takes Debian's packages slurm-wlm, munge and iproute2"; exit 77; }

# In namespaces of its own, the cluster reaches no other machine, and ends with this script.
if [[ ${1-} != --inside ]]; then
  "$root/lamella" --version >/dev/null
  shared=$(mktemp -d /var/tmp/lamella-nodes.XXXXXX)
  trap 'rm -rf -- "$shared"' EXIT
  unshare --net --uts --pid --mount-proc --fork --kill-child "${BASH_SOURCE[0]}" --inside "$shared"
  exit
fi

shared=$2
slide_count=12
network=192.0.2
declare -A first_process
export SLURM_CONF=$shared/slurm.conf
cd -- "$shared"
chmod 755 .

fail() {
  echo "$1" >&2
  tail -n 15 -- ./*.log >&2
  exit 1
}

# Arguments: what is awaited, a command that succeeds then.
await() {
  local until=$((SECONDS + 120))
  until "${@:2}"; do
    ((SECONDS < until)) || fail "This did not happen in time: $1"
    sleep 0.05
  done
}

start_controller() {
  hostname login
  ip link set lo up
  ip link add cluster type bridge
  ip address add "$network.10/24" dev cluster
  ip link set cluster up
  mkdir munge state
  (umask 077 && head -c 32 /dev/urandom >munge/key)
  cat >slurm.conf <<END
ClusterName=nodes
SlurmctldHost=login($network.10)
SlurmUser=root
AuthInfo=socket=$shared/munge/socket
StateSaveLocation=$shared/state
SlurmdSpoolDir=/tmp/spool
SlurmctldPidFile=$shared/controller.pid
SlurmdPidFile=/tmp/node.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SchedulerParameters=sched_interval=1,batch_sched_delay=0
SlurmdParameters=config_overrides
SlurmdTimeout=10
MpiDefault=none
KillWait=1
NodeName=node[1-3] NodeAddr=$network.[1-3] CPUs=1 State=UNKNOWN
PartitionName=main Nodes=ALL Default=YES State=UP
END
  munged --foreground --force --key-file=munge/key --socket="$shared/munge/socket" --pid-file="$shared/munge/pid" \
    --log-file="$shared/munge/log" --seed-file="$shared/munge/seed" 2>/dev/null &
  await "munge listens" test -e munge/socket
  slurmctld -D -i >controller.log 2>&1 &
}

has_child() { [[ -n $(<"/proc/$1/task/$1/children") ]]; }

# Argument: its number.
start_node() {
  local name=node$1 outer first
  # The checkout may lie in /tmp, so it is mounted again after the node's own /tmp.
  checkout=$root unshare --net --uts --ipc --pid --mount-proc --fork bash -c "hostname $name &&
    (cd \"\$checkout\" && mount -t tmpfs tmpfs /tmp && mkdir -p \"\$checkout\" && mount --no-canonicalize --bind . \"\$checkout\") &&
    until ip link show cluster >/dev/null 2>&1; do sleep 0.1; done &&
    ip link set lo up && ip address add $network.$1/24 dev cluster && ip link set cluster up && { slurmd -D & wait; }" >"$name.log" 2>&1 &
  outer=$!
  await "$name has a first process" has_child "$outer"
  read -r first _ <"/proc/$outer/task/$outer/children" || true
  first_process[$name]=$first
  ip link add "$name" type veth peer name cluster netns "$first"
  ip link set "$name" master cluster up
}

are_idle() { [[ $(sinfo --noheader --format='%D %T' 2>/dev/null) == "3 idle" ]]; }

# Arguments: the store, further options.
extract() { "$root/lamella" slides extract painted/slides --table painted/slides.csv --out "$@"; }

extract_on_nodes() { extract "$1" --workers 3 --cluster site.json >"$1.log" 2>&1; }

# Prints the name of each worker that has taken a slide and not finished it. Argument: the store.
list_busy_workers() { find "$1/private/queues" -path '*/tickets/*' -printf '%f\n' 2>/dev/null | sed -nE 's/.*\.([0-9a-f]{12})$/\1/p' | sort -u; }

are_all_busy() { (($(list_busy_workers "$1" | wc -l) == 3)); }

# Prints each bag's hash, and the table of slides. Argument: the store.
describe() { (cd -- "$1" && sha256sum bags/* && cat slides.csv); }

# Argument: the store.
require_same_bags() {
  local bags=("$1"/bags/*)
  ((${#bags[@]} == slide_count)) || fail "The store '$1' has ${#bags[@]} bags for $slide_count slides."
  diff <(describe alone) <(describe "$1") || fail "The store '$1' differs from that of one machine."
  [[ -z $(find "$1" -name '*.h5' -not -path "$1/bags/*") ]] || fail "The store '$1' has a second copy of a bag."
  [[ -z $(squeue --noheader --states=pending,running) ]] || fail "A job is left in the queue."
}

start_controller
for number in 1 2 3; do start_node "$number"; done
echo '{ "cluster": { "slurm": { "time": "10", "cores": 1 } } }' >site.json
"$root/lamella" slides build --out painted --hospital alder --slides "$slide_count" --size 4096 >/dev/null

# A store names its bags with a key of its own. So all three begin as one store, with one slide.
mkdir later
find painted/slides -type f | sort | tail -n +2 | xargs -d '\n' mv -t later
extract alone >alone.log 2>&1 || fail "The first slide was not extracted."
cp -a alone shared
cp -a alone killed
mv later/* painted/slides
extract alone >alone.log 2>&1 || fail "The extraction on one machine has failed."

await "three nodes are idle" are_idle
extract_on_nodes shared || fail "The extraction on three nodes has failed."
require_same_bags shared
used=$(squeue --noheader --states=all --format=%N | sort -u | grep -c node)
((used == 3)) || fail "Only $used nodes had a job."
echo "Three nodes give the $slide_count bags of one machine, byte for byte."

await "three nodes are idle" are_idle
extract_on_nodes killed &
extraction=$!
await "each node is in the middle of a slide" are_all_busy killed
kill -KILL "${first_process[node2]}"
killed_at=$SECONDS
wait "$extraction" || fail "The extraction has failed after the loss of a node."
require_same_bags killed
cat killed.log
echo "$((SECONDS - killed_at)) s after a node was killed, no slide is lost or stored twice."
