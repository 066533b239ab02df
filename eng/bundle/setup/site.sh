# shellcheck shell=bash
# The steps of a hospital's set-up.
: "${service:?}" "${settings:?}"
declare -A given

folder=/var/lib/lamella/site
addresses_pattern='^$|@'

offer "code-file FILE" "A file with the join code."
offer "proxy URL" "The hospital's proxy for the connection to the coordinator, as http://HOST:PORT."
offer "data FOLDER" "The folder of tables and slides that the console offers."
offer "steward ADDRESSES" "Who gets an e-mail when a question or a study waits."
offer "pathologist ADDRESSES" "Who gets one when a tissue review waits."
offer "administrator ADDRESSES" "Who gets one when the site has stopped."
offer_console

set_up() {
  install_program
  if [[ ! -f $folder/identity/certificate.pem ]]; then
    heading "Examining the machine"
    examine || fail "Correct what has failed."
    join
  fi
  choose_data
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
  local options=()
  heading "Joining"
  ask_secret code-file "The join code"
  ask_for proxy "The hospital's proxy, or Enter for a direct connection" "" '^$|^https?://' "Write the proxy as http://HOST:PORT."
  [[ -z ${given[proxy]} ]] || options=(--proxy "${given[proxy]}")
  lamella site join "$folder" "${options[@]}" <<<"${secret:?}" >/dev/null ||
    fail "If a firewall blocks it, this writes a request: runuser -u lamella -- lamella site doctor $folder --coordinator HOST:PORT --ticket /tmp/ticket.txt"
  echo "The site has joined."
}

choose_data() {
  local file=$settings/site data others
  if [[ -f $file ]]; then settle data; fi
  is_open data || is_given data || return 0
  heading "The data"
  ask_for data "The folder of tables and slides" /srv/data '^/[A-Za-z0-9._/+-]+$' "Write a full path without spaces."
  data=${given[data]}
  case $data/ in
    /home/* | /root/* | /tmp/* | /var/tmp/* | /var/lib/lamella/*)
      fail "The services cannot see $data. Choose a folder such as /srv/data, with --data."
      ;;
  esac

  [[ -d $data ]] || install -d -m 750 -g lamella "$data"
  runuser -u lamella -- ls -- "$data" >/dev/null 2>&1 ||
    fail "The account lamella cannot read $data. To allow that: setfacl -R -m u:lamella:rX $data"
  others=$(sed -nE 's/^OPTIONS=//p' "$file" 2>/dev/null | sed -E 's/ *--data \S+//') || true
  write_private "$file" <<<"OPTIONS=--data $data${others:+ $others}"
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

  printf "If it is not admitted yet, read these six words to the coordinator's administrator by telephone:\n\n%s\n\n" "$(sed -n 2p <<<"$status")"
  echo "This then says 'connected': runuser -u lamella -- lamella site status $folder"
  echo "The data steward should review the policy, $folder/policy.yaml."
}
