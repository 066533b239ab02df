# shellcheck shell=bash
# The steps of a hospital's set-up.
: "${service:?}" "${settings:?}"
declare -A given

folder=/var/lib/lamella/site
addresses_pattern='^$|@'

offer "code-file FILE" "A file with the join code."
offer "proxy URL" "The hospital's proxy for the connection to the coordinator, as http://HOST:PORT."
offer "data FOLDER" "The folder of tables and slides that the console offers."
offer "agreement TEXT" "The title and date of the consortium's signed agreement, which admits studies without differential privacy."
offer "steward ADDRESSES" "Who gets an e-mail when a question or a study waits."
offer "pathologist ADDRESSES" "Who gets one when a tissue review waits."
offer "administrator ADDRESSES" "Who gets one when the site has stopped."
offer_console

is_joined() { [[ -f $folder/identity/certificate.pem ]]; }

# A script may repeat the flags of its first run, so these are no error.
check_flags() {
  is_joined || return 0
  ! is_given code-file || echo "This site has joined, so --code-file is not used. To join again, see docs/guides/administrator/moves.md."
  ! is_given proxy || echo "This site has joined, so --proxy is not used. To change the proxy, edit $folder/site.json."
}

set_up() {
  install_program
  if ! is_joined; then
    heading "Examining the machine"
    examine || fail "Correct what has failed."
    join
  fi
  choose_data
  record_agreement
  start_service "$service" has_status "$folder"
  name_contacts
  set_up_console "$(hostname -f 2>/dev/null || uname -n)" console:7481 viewer:7482

  heading "The site runs"
  show_standing
  show_console
}

# Prints only what needs attention, and fails if the site cannot work.
examine() {
  local findings status=0
  findings=$(lamella site doctor "$folder") || status=$?
  awk '/^(pass|-   ) |^The connection/ { on = 0; next } /^(WARN|FAIL) / { on = 1 } on' <<<"$findings"
  ((status != 0)) || echo "The machine is fit."
  return "$status"
}

join() {
  local options=() errors status=0
  heading "Joining"
  ask_secret code-file "The join code"
  ask_for proxy "The hospital's proxy, or Enter for a direct connection" "" '^$|^https?://' "Write the proxy as http://HOST:PORT."
  [[ -z ${given[proxy]} ]] || options=(--proxy "${given[proxy]}")
  errors=$(lamella site join "$folder" "${options[@]}" <<<"${secret:?}" 2>&1 >/dev/null) || status=$?
  [[ -z $errors ]] || echo "$errors" >&2
  if ((status != 0)); then
    [[ $errors == *[Cc]onnect* || $errors == *reach* ]] || exit 1
    fail "This writes a request to the firewall team: runuser -u lamella -- lamella site doctor $folder --coordinator HOST:PORT --ticket /tmp/ticket.txt"
  fi
  echo "The site has joined."
}

choose_data() {
  local file=$settings/site data others
  if [[ -f $file ]]; then settle data; fi
  is_open data || is_given data || return 0
  heading "The data"
  ask_for data "The folder of tables and slides" /srv/data '^/[A-Za-z0-9._/+-]+$' "Write a full path without spaces."
  data=$(realpath --canonicalize-missing -- "${given[data]}")
  case $data/ in
    *' '* | /home/* | /root/* | /tmp/* | /var/tmp/* | /var/lib/lamella/*)
      fail "The services cannot see $data. Choose a folder such as /srv/data, with --data."
      ;;
  esac

  if [[ ! -d $data ]]; then
    install -d -m 750 -g lamella "$data"
    echo "$data did not exist, and is now an empty folder. If you meant another, repeat the set-up with --data."
  fi
  require_readable "$data"
  others=$(sed -nE 's/^OPTIONS=//p' "$file" 2>/dev/null | sed -E 's/ *--data \S+//') || true
  write_private "$file" <<<"OPTIONS=--data $data${others:+ $others}"
}

record_agreement() {
  if is_open agreement; then
    heading "The protection of patients"
    echo "This hospital admits only studies with differential privacy, unless the consortium has signed an agreement."
    echo "Under one, a member who holds a patient's slides can usually read her outcome. Only the contract forbids it."
    echo "The data steward decides this, and can also record it later in the console."
    ask agreement "The agreement's title and date" none
  fi
  if is_given agreement; then
    [[ ! ${given[agreement],,} =~ ^(none|no|n)$ ]] || given[agreement]=
    lamella site policy "$folder" --agreement "${given[agreement]}" | grep 'differential privacy: '
  fi
  settle agreement
}

require_readable() {
  local remedy="chgrp -R lamella $1 && chmod -R g+rX $1" closed
  runuser -u lamella -- test -x "$(dirname -- "$1")" ||
    fail "The account lamella cannot enter a folder above $1. This shows their permissions: namei -l $1"
  runuser -u lamella -- test -r "$1" -a -x "$1" || fail "The account lamella cannot read $1. To allow that: $remedy"
  closed=$(cd / && runuser -u lamella -- find "$1" -maxdepth 1 ! -readable ! -name lost+found -print -quit)
  [[ -z $closed ]] || echo "Warning: the account lamella cannot read $closed. To allow that: $remedy"
}

name_contacts() {
  local person options=() hint="Write e-mail addresses, separated by commas."
  if is_open contacts; then
    heading "Whom to notify"
    echo "The coordinator sends an e-mail when a study waits for this hospital. Press Enter to name nobody."
    ask_for steward "The data steward's address" "" "$addresses_pattern" "$hint"
    ask_for pathologist "The pathologist's address" "" "$addresses_pattern" "$hint"
    ask_for administrator "The administrator's address" "" "$addresses_pattern" "$hint"
  fi
  for person in steward pathologist administrator; do
    [[ -z ${given[$person]-} ]] || options+=("--$person" "${given[$person]}")
  done
  ((${#options[@]} == 0)) || lamella site contacts "$folder" "${options[@]}"
  settle contacts
}

# Until it is admitted, a site is not connected.
show_standing() {
  local status
  status=$(lamella site status "$folder") || true
  if [[ $status == *': connected'* ]]; then
    echo "It is connected to the coordinator."
    examine || true
    return
  fi

  # LML9031 only says that the admission is still to come.
  grep -E '^(PROBLEM|WARNING) .*LML' <<<"$status" | grep -v LML9031 || true
  printf "If it is not admitted yet, read these six words to the coordinator's administrator by telephone:\n\n%s\n\n" "$(sed -n 2p <<<"$status")"
  echo "This then says 'connected': runuser -u lamella -- lamella site status $folder"
  echo "The data steward should review the policy, $folder/policy.yaml."
}
