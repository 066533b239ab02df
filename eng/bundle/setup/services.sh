# shellcheck shell=bash
# Installs the program, starts its services, and remembers how far a first set-up has come.
: "${role:?}" "${version:?}" "${bundle:?}"

service=lamella-$role
settings=/etc/lamella

# This folder exists from the start of a first set-up to its end. It has a file for each question that is settled.
progress=$settings/setting-up

# An earlier installation may have chosen another place.
prefix=/opt/lamella
if [[ -L /usr/local/bin/lamella ]]; then
  linked=$(readlink /usr/local/bin/lamella)
  [[ $linked != */current/bin/lamella ]] || prefix=${linked%/current/bin/lamella}
fi

require_machine() {
  ((EUID == 0)) || fail "The set-up creates an account and services, so run it as root."
  [[ -d /run/systemd/system ]] || fail "This machine does not run systemd. See $bundle/docs/guides/administrator/containers.md."
  command -v openssl >/dev/null || fail "The set-up needs the package openssl."
}

require_no_downgrade() {
  local installed newest
  installed=$(readlink -- "$prefix/current") || return 0
  newest=$(printf '%s\n' "$installed" "$version" | sort -V | tail -n 1)
  [[ $newest == "$version" ]] || fail "Lamella $installed is installed, and $version may not read its data. Use the newer bundle."
}

# An upgrade asks nothing, and changes only what its flags name.
begin() {
  install -d -m 700 "$settings"
  systemctl is-enabled --quiet "$service" 2>/dev/null || mkdir -p "$progress"
}

finish() { rm -rf -- "$progress"; }

# Succeeds if a first set-up has yet to settle this. Argument: its name.
is_open() { [[ -d $progress && ! -e $progress/$1 ]]; }

settle() { [[ ! -d $progress ]] || touch "$progress/$1"; }

# Arguments: the exit code, the command as it was typed.
say_how_it_ended() { (($1 == 0)) || printf '\nThe set-up has stopped, and nothing is lost. To continue, repeat: %s\n' "$2" >&2; }

# Runs the program with the service's account, which may not be able to read root's folder.
lamella() { (cd / && runuser -u lamella -- /usr/local/bin/lamella "$@"); }

install_program() {
  local owner=root
  heading "Installing"
  [[ ! -d $prefix ]] || owner=$(stat -c %U -- "$prefix")
  "$bundle/install.sh" --system --owner "$owner" --prefix "$prefix" >/dev/null
  "$bundle/install.sh" --prefix "$prefix" >/dev/null
  chown -R -- "$owner" "$prefix/$version"
  echo "Lamella $version is in $prefix/$version. Its manual is $prefix/current/docs/README.md."
}

# Writes standard input to a file that only root can read, and that appears whole or not at all.
write_private() {
  (umask 077 && cat >"$1.part")
  sync -- "$1.part"
  mv -f -- "$1.part" "$1"
}

# Prints what a service has logged since its last start.
read_log() {
  local invocation
  invocation=$(systemctl show --property InvocationID --value "$1")
  journalctl --quiet --output cat "_SYSTEMD_INVOCATION_ID=$invocation"
}

# Restarts a service, and waits for as long as it is starting. Arguments: the service, a command that succeeds once it is ready.
start_service() {
  local unit=$1
  shift
  systemctl enable --quiet "$unit"
  systemctl reset-failed "$unit" 2>/dev/null || true
  systemctl restart "$unit"
  until "$@"; do
    if ! systemctl is-active --quiet "$unit"; then
      journalctl --quiet --output cat --unit "$unit" --lines 60 | grep -E '^LML[0-9]+ ' | tail -n 1 >&2 || true
      fail "The service $unit does not start. If its port is in use, free that. Its log: journalctl --unit $unit"
    fi
    sleep 0.3
  done
}

# Succeeds once the service answers. It may still have a problem to report. Argument: its folder.
has_status() { [[ -n $(lamella "$role" status "$1" --json 2>/dev/null) ]]; }
