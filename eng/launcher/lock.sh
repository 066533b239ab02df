# shellcheck shell=bash
# Lets one launcher at a time do something. A lock is a link to its owner's process id: every system creates a link in one step.

# Waits for a lock. It is released by release_lock or at exit; that of a killed launcher is taken over. Arguments: file, what it guards.
take_lock() {
  local owner has_waited=false
  held_lock=$1
  until ln -sn "$$" "$held_lock" 2>/dev/null; do
    [[ -w ${held_lock%/*} ]] || { echo "Cannot write to ${held_lock%/*}." >&2; exit 1; }
    owner=$(readlink "$held_lock") || owner=
    if [[ -n $owner ]] && ! is_other_process "$owner"; then
      [[ $(readlink "$held_lock") != "$owner" ]] || rm -f -- "$held_lock"
      continue
    fi
    $has_waited || echo "Another $2 is running here (process $owner, $held_lock); waiting for it ..." >&2
    has_waited=true
    sleep 1
  done
  trap release_lock EXIT
}

release_lock() {
  rm -f -- "$held_lock"
  trap - EXIT
}

# The process of another user cannot be signalled.
is_other_process() { [[ $1 != "$$" ]] && { kill -0 "$1" || [[ -d /proc/$1 ]] || ps -p "$1"; } >/dev/null 2>&1; }
