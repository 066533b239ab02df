#!/usr/bin/env bash
# Extracts slides by the Kubernetes recipe of the manual, against a real API server and job controller. This script plays the node.
# All of them run in namespaces of their own, which have only loopback, and end with the script. LAMELLA names another launcher.
set -euo pipefail
script=$(readlink -f -- "${BASH_SOURCE[0]}")
root=$(cd -- "$(dirname -- "$script")/.." && pwd)
lamella=${LAMELLA:-$root/lamella}

fail() {
  tail -n 8 -- ./*.log
  echo "FAILED: $1"
  exit 1
}

# Prints the block of a language in the guide's section.
read_block() {
  local fence='```'
  sed -n '/^## Kubernetes/,$p' "$root/docs/guides/administrator/cluster.md" | sed -n "/^$fence$1/,/^$fence/p" | grep -v "^$fence"
}

wait_for() {
  local deadline=$((SECONDS + 180))
  until "$@" >waiting.log 2>&1; do
    ((SECONDS < deadline)) || fail "waited in vain for: $*"
    sleep 1
  done
}

add_account() {
  local name=$1 group=$2 token
  token=$(openssl rand -hex 16)
  echo "$token,$name,$name,$group" >>tokens
  cat >"$name.config" <<END
apiVersion: v1
kind: Config
clusters: [{ name: test, cluster: { server: "https://127.0.0.1:6443", certificate-authority: certificates/apiserver.crt } }]
users: [{ name: $name, user: { token: "$token" } }]
contexts: [{ name: test, context: { cluster: test, user: $name } }]
current-context: test
END
}

start_cluster() {
  ip link set lo up
  add_account administrator system:masters
  add_account site sites
  openssl genrsa -out accounts.key 2048 2>/dev/null
  etcd --data-dir etcd --unsafe-no-fsync >etcd.log 2>&1 &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 127.0.0.1 \
    --endpoint-reconciler-type none --cert-dir certificates --token-auth-file tokens --authorization-mode RBAC \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
    --service-account-issuer https://localhost >server.log 2>&1 &
  wait_for kubectl get --raw /readyz
  kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false \
    --controllers job,ttl-after-finished,garbagecollector,serviceaccount >controllers.log 2>&1 &
  wait_for kubectl get serviceaccount default
}

set_phase() { kubectl patch pod "$1" --subresource status --type merge -p "{\"status\": {\"phase\": \"$2\"}}"; }

run_pod() {
  local pod=$1 command=$2 phase=Succeeded
  set_phase "$pod" Running
  env -i PATH=/usr/bin:/bin "$command" || phase=Failed
  set_phase "$pod" "$phase"
}

# The first pod never starts, the second fails, and all others run.
play_node() {
  local pod command
  touch pods
  kubectl get pods --watch -o 'jsonpath={.metadata.name} {.spec.containers[0].command[0]}{"\n"}' | while read -r pod command; do
    if grep -qxF -- "$pod" pods; then continue; fi
    echo "$pod" >>pods
    case $(wc -l <pods) in
      1) ;;
      2) set_phase "$pod" Failed ;;
      *) run_pod "$pod" "$command" </dev/null & ;;
    esac
  done
}

has_no_jobs() {
  local left
  left=$(kubectl get jobs,pods -o name) && [[ -z $left ]]
}

check_recipe() {
  export PATH=$root/artifacts/tools/kubernetes/bin:$PATH KUBECONFIG=$PWD/administrator.config KUBECACHEDIR=$PWD/cache
  start_cluster
  read_block json | sed "s#/var/lib/lamella#$PWD#" >site.json
  read_block yaml >job.yaml
  read_block sh | bash -e
  kubectl create rolebinding site --role lamella --user site
  play_node >node.log 2>&1 &

  KUBECONFIG=$PWD/site.config timeout 600 "$lamella" slides extract painted/slides --out cluster --workers 2 --cluster site.json ||
    fail "the extraction did not finish"
  (($(wc -l <pods) >= 3)) || fail "the failed pod was not replaced"
  diff alone/slides.csv cluster/slides.csv || fail "the slides differ from those extracted without a cluster"
  diff -r alone/bags cluster/bags || fail "the bags differ from those extracted without a cluster"
  wait_for has_no_jobs
  echo "The cluster gave the same bags. The failed pod was replaced, the waiting one was cancelled, and no job is left."
}

if [[ ${1-} == inside ]]; then
  check_recipe
  exit
fi

isolate=(unshare --map-root-user --net --pid --fork --kill-child --mount-proc)
"${isolate[@]}" ip link set lo up || { echo "it takes user namespaces and iproute2"; exit 77; }
"$root/eng/conda-tool.sh" kubernetes kubernetes-server=1.34 kubernetes-client=1.34 etcd
scratch=$(mktemp -d)
trap 'rm -rf -- "$scratch"' EXIT
cd -- "$scratch"
export LAMELLA_HOME=$scratch/home
"$lamella" slides build --out painted --slides 3 --size 2400
"$lamella" slides extract painted/slides --out alone

# With the same key, the slides get the same names.
mkdir -m 700 cluster cluster/private
cp -p alone/private/pseudonym.key cluster/private
"${isolate[@]}" "$script" inside
