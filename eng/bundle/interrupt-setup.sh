# shellcheck shell=bash
# With this file in BASH_ENV, setup.sh is killed after each command that changes something, but only the first time that it succeeds.
unset BASH_ENV

run_and_kill_once() {
  local steps=/run/interrupted-steps changes='^(chown|mv|touch|systemctl (enable|restart))| (join|init|contacts|mail|invite) '
  command "$@" || return
  [[ $* =~ $changes ]] || return 0
  ! grep -qsxF -- "$*" "$steps" || return 0
  echo "$*" >>"$steps"
  kill -KILL $$
}

chown() { run_and_kill_once chown "$@"; }
mv() { run_and_kill_once mv "$@"; }
runuser() { run_and_kill_once runuser "$@"; }
systemctl() { run_and_kill_once systemctl "$@"; }
touch() { run_and_kill_once touch "$@"; }
