# shellcheck shell=bash
# What check-federation.sh proves of the consoles' services, on the machines hub and alder. Expects $root and $check.
# shellcheck source=eng/bundle/check-consoles.sh
source "${root:?}/eng/bundle/check-consoles.sh"

declare -A host_unit=([hub]=lamella-coordinator [alder]=lamella-site)

browser_of() { network "$@"; }

# Prints the number that a service's process has outside its machine. Arguments: machine, unit.
process_of() {
  local pid wanted
  wanted=$(inside "$1" root systemctl show --property MainPID --value "$2")
  while read -r pid; do
    [[ $(awk '/^NSpid:/ { print $NF }' "/proc/$pid/status") != "$wanted" ]] || { echo "$pid"; return; }
  done <"${groups:?}/lamella-$$-$1/system.slice/$2.service/cgroup.procs"
  web_fault "$2 does not run on $1."
}

give_web_certificate() {
  local name
  web=${check:?}/web web_host=127.0.0.1
  make_web_certificate
  for name in hub alder; do tar -C "$web" -c chain.pem key.pem | inside "$name" admin bash -c 'tar -C ~ -x'; done
}

await_console() { eventually 60 "the console of $1 serves its sign-in page" signs_in "$1" || { show_journal "$1"; return 1; }; }

# Arguments: machine, what the page's command for the link has printed.
enter_console() {
  set_up_account "$1" "$2"
  tell "$1: the console serves HTTPS, and its link has made an account with a password and a code."
}

# Arguments: machine, what has happened to its coordinator or site.
prove_console() {
  local name=$1 pid
  await_console "$name"
  eventually 60 "the console of $name shows the study after $2" \
    require_study_page "$name" check "$root/eng/bundle/check-federation.yaml" 2>"$web/fault" || { tail -n 2 "$web/fault" >&2; return 1; }
  pid=$(process_of "$name" "${host_unit[$name]}-console")
  require_no_key_in_sight "$pid"
  require_hardened "$pid"
  tell "$name: after $2, the console shows the study in the same session, and sees no key."
}

require_hardened() {
  [[ $(awk '/^(CapBnd|NoNewPrivs|Seccomp):/ { printf "%s ", $2 }' "/proc/$1/status") == "0000000000000000 1 2 " ]] ||
    web_fault "Process $1 runs with privileges, or without a filter."
}

prove_consoles_outlive_restarts() {
  local name pid account key
  for name in hub alder; do
    pid=$(process_of "$name" "${host_unit[$name]}-console")
    inside "$name" root systemctl restart "${host_unit[$name]}"
    prove_console "$name" "a restart"
    require_equal "$pid" process_of "$name" "${host_unit[$name]}-console"
    # Also outside the service's view of the files.
    account=$(stat -c %u "/proc/$pid")
    [[ $name == hub ]] && key=/var/lib/lamella/hub/ledger.key.pem || key=/var/lib/lamella/site/identity/key.pem
    inside "$name" lamella test -r "$key"
    refuse inside "$name" root setpriv --reuid "$account" --regid "$account" --clear-groups test -r "$key"
  done
  eventually 60 "the viewer listens" viewer_answers
  require_equal "$(printf '%s\n' "7481 $pid" "7482 $(process_of alder lamella-site-viewer)")" listeners_of alder
  tell "The consoles' accounts cannot read the keys. At alder only console and viewer listen, and the site does not."
}

viewer_answers() { shows alder "$viewer_address/assets/served.js" Served; }

# Prints port and process of each socket that listens on a machine.
listeners_of() { network "$1" ss --no-header --listening --tcp --udp --numeric --processes | sed -E 's/^(\S+ +){4}\S*:([0-9]+) .*pid=([0-9]+).*/\2 \3/' | sort; }

listeners_beside_mail() { listeners_of "$1" | grep -v "^${mail_port:?} "; }

prove_consoles_upgraded() {
  runs_version hub coordinator-console
  runs_version alder site-console
  runs_version alder site-viewer
  prove_console hub "the upgrade"
  prove_console alder "the upgrade"
}

# Argument: what has happened.
prove_viewer() {
  local pid
  eventually 60 "the viewer listens" viewer_answers || { show_journal alder; return 1; }
  require_cases check || { show_journal alder; return 1; }
  pid=$(process_of alder lamella-site-viewer)
  require_confined_workers "$pid"
  require_no_key_in_sight "$pid"
  require_hardened "$pid"
  inside alder root journalctl --quiet --unit lamella-site-viewer --grep 'keeps this process from opening network connections' >/dev/null
  tell "alder: after $1, a pathologist gets the cases and a picture from the viewer's confined workers; the viewer sees no key."
}

require_accounts_in_backup() {
  [[ $(inside "$1" root tar -tzf /var/backups/lamella-console.tar.gz) == *people.json* ]] || web_fault "The backup of $1 has no accounts."
}

prove_consoles_removed() {
  local name
  for name in hub alder; do
    require_none "something of Lamella left on $name" inside "$name" root find /etc /var/lib /opt -name '*lamella*'
    require_none "a port that is still open on $name" listeners_beside_mail "$name"
  done
  tell "No unit, option, certificate or account of a console is left."
}
