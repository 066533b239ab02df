# shellcheck shell=bash
# What check-federation.sh proves of the guided set-ups, on the machines hub and alder. Expects $root and $check.

released_commit=a071fa70
mail_port=2525
hub_folder=/var/lib/lamella/hub
site_folder=/var/lib/lamella/site

setup_of() { echo "./lamella-${version:?}-$1-linux-x64/setup.sh"; }

home_of() { inside "$1" admin bash -c 'echo ~'; }

# Sets what a person types into the next set-up, one answer for each argument.
will_answer() {
  # shellcheck disable=SC2034 # type_command reads it.
  answers=$(printf '%s\n' "$@")
}

# A mail server beside the coordinator, which wants a password and has an authority of its own.
start_mail_server() {
  local mail=${check:?}/mail
  mkdir -p "$mail"
  mail_password=$(openssl rand -hex 12)
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=mail -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$mail/key.pem" -out "$mail/authority.pem" 2>/dev/null
  inside hub admin bash -c 'cat > ~/mail-authority.pem' <"$mail/authority.pem"
  inside hub admin bash -c 'cat > ~/mail-password' <<<"$mail_password"

  # It ends with its input, and so with this shell.
  exec {mail_input}> >(network hub /usr/bin/python3 "${root:?}/test/Lamella.Consoles.Tests/Fixtures/mail_server.py" "$mail_port" \
    "$mail/authority.pem" "$mail/key.pem" "$mail_password" "$mail" >"$mail/log" 2>&1)
  : "$mail_input"
  eventually 60 "the mail server listens" grep -qs ready "$mail/log"
}

has_mail() { grep -qs "X-Recipients: $1" "$check"/mail/*.eml; }

# Argument: the phase in which its command is counted.
set_up_coordinator() {
  will_answer lung lamella.example.org "" chain.pem key.pem \
    "127.0.0.1:$mail_port" lamella@example.org lamella "$mail_password" mail-authority.pem operator@example.org alder
  section "$1" hub "Set up"
  has_mail operator@example.org || web_fault "The set-up has sent no test message."
  code=$(read_code <<<"${said:?}")
  enter_console hub "$said"
}

read_code() { grep -o 'lamella-join-\S*'; }

set_up_alder() {
  will_answer "$code" "" "" "Agreement of the check" steward@alder.test "" "" site.example.org ""
  section install alder "Set up"
  trust_own_certificate
  enter_console alder "$said"
}

# Trusts the certificate that alder's console shows, if it has the fingerprint that the set-up has printed.
trust_own_certificate() {
  local shown
  shown=$(network alder openssl s_client -connect 127.0.0.1:7481 </dev/null 2>/dev/null | openssl x509)
  [[ $said == *"$(openssl x509 -noout -fingerprint -sha256 <<<"$shown")"* ]] || web_fault "The console has another fingerprint."
  echo "$shown" >>"${web:?}/chain.pem"
}

# The archive has one byte changed, and the page's command must leave nothing that could be run.
prove_changed_bundle_refused() {
  local command
  command=$(page_commands "${site_page:?}" "Check and unpack" | cut -f 2 | grep 'tar ')
  inside alder admin bash -c 'mkdir ~/changed && cd ~/changed && cp ../lamella-site.tar.gz* . && printf x >>lamella-site.tar.gz'
  refuse inside alder admin bash -c "cd ~/changed && $command"
  require_none "something unpacked from a changed archive" inside alder admin bash -c 'find ~/changed -mindepth 1 -type d'
  inside alder admin bash -c 'rm -r ~/changed'
  tell "A changed archive is refused before it is unpacked."
}

# Kills a set-up after each command that changes something, once for each, and repeats it until it ends. Arguments: machine, role, flags.
interrupt_each_step() {
  local name=$1 program status kills=0
  program=$(setup_of "$2")
  shift 2
  inside "$name" root tee /run/interrupt.sh <"$root/eng/bundle/interrupt-setup.sh" >/dev/null
  while true; do
    status=0
    inside "$name" root env --chdir "$(home_of "$name")" BASH_ENV=/run/interrupt.sh "$program" "$@" </dev/null >"$check/said" 2>&1 || status=$?
    ((status == 128 + 9)) || break
    kills=$((kills + 1))
  done 2>/dev/null
  said=$(<"$check/said")
  ((status == 0 && kills > 0)) || web_fault "After $kills interruptions, the set-up of $name ended with $status: $said"
  tell "$name: the set-up was killed after each of $kills steps, and then completed."
}

prove_setups_resume() {
  rm -f -- "$web"/*.cookies
  interrupt_each_step hub coordinator --federation lung --address lamella.example.org --certificate chain.pem --certificate-key key.pem \
    --mail "127.0.0.1:$mail_port" --mail-from lamella@example.org --mail-user lamella --mail-password-file mail-password \
    --mail-authority mail-authority.pem --mail-to second@example.org --invite alder
  has_mail second@example.org || web_fault "The set-up has sent no test message."
  enter_console hub "$said"
  read_code <<<"$said" | inside alder admin bash -c 'cat > ~/code'

  interrupt_each_step alder site --code-file code --steward steward@alder.test --console site.example.org
  trust_own_certificate
  enter_console alder "$said"
  admit alder
  is_joined alder
  eventually 30 "the coordinator knows alder's steward" inside hub lamella grep -q steward@alder.test "$hub_folder/contacts.json"
  section upkeep alder "Leave"
  section upkeep hub "Remove"
}

# Builds the bundles of the last release, once, and prints their folder.
build_released() {
  local tree=$root/artifacts/released/$released_commit role
  if [[ ! -f $tree/built ]]; then
    "$root/eng/run-commit.sh" "$released_commit" --version >&2 || return
    for role in coordinator site; do
      env -C "$tree" "$root/eng/run-commit.sh" "$released_commit" bundle --role "$role" --out "$tree/lamella-$role.tar.gz" >&2 || return
    done
    touch "$tree/built"
  fi
  echo "$tree"
}

# Installs the last release by its own pages, with consoles and a proposed study. Argument: its folder.
install_released() {
  local version hub_page=$1/docs/guides/administrator/install-coordinator.md site_page=$1/docs/guides/administrator/install-hospital.md
  local name
  : "$hub_page"
  version=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' "$1/Directory.Build.props")
  tar -C "$1" -c lamella-coordinator.tar.gz{,.sig,.pub.pem} | inside hub admin bash -c 'tar -C ~ -x'
  tar -C "$1" -c lamella-site.tar.gz{,.sig,.pub.pem} | inside alder admin bash -c 'tar -C ~ -x'
  for name in hub alder; do section released "$name" "Check and unpack"; done
  set_up_coordinator released

  will_answer "$code" "" "" "Agreement of the check" steward@alder.test "" "" site.example.org ""
  section released alder "Set up"
  trust_own_certificate
  enter_console alder "$said"
  admit alder
  eventually 30 "alder has a line" is_connected alder
  for name in hub alder; do inside "$name" root chown -R lamella /srv/data; done

  inside hub root tee /srv/data/study.yaml <"$root/eng/bundle/check-federation.yaml" >/dev/null
  section released hub "Ask for a study"
  eventually 30 "the study reaches alder" hears_of_study alder
}

# Prints a verified ledger as text, an entry on each line. Arguments: machine, folder.
list_entries() {
  inside "$1" lamella sh -c "cd /srv/data && rm -f whole.txt && lamella ledger export $2 --out whole.txt && lamella ledger verify whole.txt" >/dev/null
  inside "$1" lamella cat /srv/data/whole.txt
}

# Arguments: machine, folder.
upgrade_by_setup() {
  local name=$1 options
  list_entries "$name" "$2" >"$check/before"
  options=$(inside "$name" root sh -c 'cat /etc/lamella/* /etc/credstore/*')
  will_answer ""
  section upgrade "$name" "Set up"

  list_entries "$name" "$2" >"$check/after"
  [[ -s $check/before && $(<"$check/after") == "$(<"$check/before")"* ]] || web_fault "The ledger of $name has lost entries."
  require_equal "$options" inside "$name" root sh -c 'cat /etc/lamella/* /etc/credstore/*'
  require_equal "$version" inside "$name" root lamella --version
  prove_console "$name" "the upgrade from $released_commit"
}

prove_release_upgrades() {
  local released
  released=$(build_released)
  rm -f -- "$web"/*.cookies
  # shellcheck disable=SC2034 # fill_in reads it.
  study=check
  install_released "$released"
  upgrade_by_setup hub "$hub_folder"
  upgrade_by_setup alder "$site_folder"
  is_joined alder
  tell "Both ends of $released_commit are upgraded by one command each, and keep ledgers, options, certificates and accounts."
}
