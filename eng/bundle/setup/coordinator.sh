# shellcheck shell=bash
# The steps of the coordinator's set-up.
: "${service:?}" "${host_pattern:?}"
declare -A given

folder=/var/lib/lamella/hub
site_pattern='^[a-z0-9][a-z0-9-]*$'
site_hint="Write the hospital's name with lower-case letters, digits and hyphens."
server_pattern='^[A-Za-z0-9.-]+(:[0-9]+)?$'

offer "federation NAME" "The consortium's name."
offer "address HOST[:PORT]" "Where the hospitals reach this machine; the usual port is 7443."
offer_console
offer "mail HOST[:PORT]" "The mail server, or 'none'. The usual port is 25, or 587 with an account."
offer "mail-from ADDRESS" "The sender of the messages."
offer "mail-user NAME" "The account, if the mail server needs one."
offer "mail-password-file FILE" "A file with its password."
offer "mail-authority FILE" "The authority of the mail server's certificate (PEM), if the system lacks it."
offer "mail-to ADDRESS" "Who gets the test message."
offer "invite NAME" "The first hospital, or 'none'."

check_flags() {
  if is_given mail-from mail-user mail-password-file mail-authority mail-to && ! is_given mail && ! is_open mail && has_federation; then
    fail "New mail settings replace all saved ones, so name the server too, with --mail."
  fi
  ! is_given invite || [[ ${given[invite]} =~ $site_pattern ]] || fail "$site_hint Give it with --invite."
  if has_federation && is_given federation && [[ ${given[federation]} != "$(read_setting federation)" ]]; then
    fail "The federation is called '$(read_setting federation)', and its certificates have that name. Leave out --federation."
  fi
}

set_up() {
  install_program
  has_federation || create_federation
  ! is_given address || correct_address
  start_service "$service" has_status "$folder"
  set_up_console "$(read_setting publicAddress | cut -d : -f 1)" console:7480
  set_up_mail

  heading "The coordinator runs"
  # The first line names each problem.
  lamella coordinator health "$folder" | sed -n 1p || true
  show_console
  invite_first
}

has_federation() { [[ -f $folder/coordinator.json ]]; }

# Argument: a key of coordinator.json.
read_setting() { sed -nE "s/^ *\"$1\": *\"(.*)\",?$/\1/p" "$folder/coordinator.json"; }

# Sets $address. The hospitals may know a name that this machine does not, so a person can insist.
ask_address() {
  local usual='' unknown=''
  if [[ $(hostname -f 2>/dev/null) == *.* ]]; then usual=$(hostname -f):7443; fi
  while true; do
    ask_for address "The name under which hospitals reach this machine" "$usual" "$server_pattern" "Write a name such as lamella.example.org:7443."
    address=${given[address]}
    [[ $address == *:* ]] || address+=:7443
    if getent ahosts "${address%:*}" >/dev/null || [[ $address == "$unknown" ]]; then return; fi

    echo "Warning: this machine cannot find the name ${address%:*}. The hospitals must be able to."
    [[ -t 3 ]] || return 0
    echo "Correct it, or type it again to keep it."
    unknown=$address
    unset 'given[address]'
  done
}

# Sets $port, on which the service listens. It may not open one below 1024.
choose_port() {
  port=${address#*:}
  ((10#$port < 1024)) || return 0
  echo "The service cannot open the port $port, so it listens on 7443. Your firewall must forward $port to 7443."
  port=7443
}

# Once a hospital may have joined, it must follow the coordinator to a new address.
correct_address() {
  local address port known
  known=$(read_setting publicAddress)
  [[ $known != "${given[address]}" && $known != "${given[address]}:7443" ]] || return 0
  is_open invitation || fail "The coordinator's address is $known. To change it, see docs/guides/administrator/moves.md."
  ask_address
  choose_port
  runuser -u lamella -- sed -i -E "s|(\"publicAddress\": *\")[^\"]*|\1$address|; s|(\"listen\": *\"[^\"]*:)[0-9]+|\1$port|" \
    "$folder/coordinator.json"
  echo "The address is now $address."
}

create_federation() {
  local address port listen=()
  heading "The federation"
  ask_for federation "The consortium's name" "" '.' "The consortium needs a name, such as lung."
  ask_address
  choose_port
  [[ $port == "${address#*:}" ]] || listen=(--listen "0.0.0.0:$port")
  lamella coordinator init "$folder" --federation "${given[federation]}" --address "$address" "${listen[@]}" >/dev/null
  echo "Its keys are in $folder. Back that folder up, and keep it secret. Hospitals need the TCP port ${address#*:}."
}

set_up_mail() {
  if [[ -f $folder/mail.json ]]; then settle mail; fi
  is_open mail || is_given mail || return 0
  heading "E-mail"
  ask_for mail "A mail server, best a relay that needs no account, or 'none'" none "$server_pattern" "Write a name such as mail.example.org:25."
  if [[ ${given[mail],,} == none ]]; then
    rm -f -- "$folder/mail.json" "$folder/mail-password"
    echo "The coordinator sends no e-mail."
  else
    test_mail "${given[mail]}"
  fi
  settle mail
}

test_mail() {
  local server=$1 options secret='' authority=$folder/given-authority.pem status=0
  ask_for mail-from "The sender's address" "" @ "Write an address such as lamella@example.org."
  options=(--host "${server%:*}" --from "${given[mail-from]}")
  [[ $server != *:* ]] || options+=(--port "${server#*:}")

  ask mail-user "The account, or Enter if it needs none"
  if [[ -n ${given[mail-user]} ]]; then
    ask_secret mail-password-file "The account's password"
    options+=(--user "${given[mail-user]}")
  fi

  ask mail-authority "PEM file of the authority of its certificate, or Enter for those of the system"
  ask_for mail-to "Who gets the test message" "" @ "Write an e-mail address."
  if [[ -n ${given[mail-authority]} ]]; then
    require_file mail-authority
    # The service's account may be unable to read the given file.
    runuser -u lamella -- tee "$authority" <"${given[mail-authority]}" >/dev/null
    options+=(--authority "$authority")
  fi

  lamella coordinator mail "$folder" "${given[mail-to]}" "${options[@]}" <<<"$secret" || status=$?
  rm -f -- "$authority"
  ((status == 0)) || fail "To go without e-mail for now, answer 'none', or add: --mail none"
}

# Only a first set-up invites, because a new code would replace the one that was sent.
invite_first() {
  local hospital=none invitation
  echo
  if is_open invitation; then
    ask_for invite "The first hospital's name, or 'none'" none "$site_pattern" "$site_hint"
    hospital=${given[invite]}
  elif is_given invite; then
    echo "Only the first set-up invites, so --invite is not used."
  fi
  if [[ $hospital == none ]]; then
    echo "To invite a hospital: runuser -u lamella -- lamella coordinator invite $folder NAME"
    return
  fi

  invitation=$(lamella coordinator invite "$folder" "$hospital")
  printf '\n%s\n' "${invitation//lamella coordinator admit/runuser -u lamella -- lamella coordinator admit}"
}
