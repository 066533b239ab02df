# shellcheck shell=bash
# Uses the consoles and the viewer over HTTPS as a person does, with curl in place of a browser. Whoever sources this sets $web, a folder for
# the certificate and the cookies, and defines 'browser_of MACHINE COMMAND', which runs a command where the machine's consoles can be reached.

declare -A console_address=([hub]=https://lamella.example.org:7480 [alder]=https://site.example.org:7481)
viewer_address=https://site.example.org:7482

web_fault() { echo "$1" >&2; return 1; }

# Writes chain.pem and key.pem, for both names.
make_web_certificate() {
  mkdir -p "${web:?}"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=consoles \
    -addext subjectAltName=DNS:lamella.example.org,DNS:site.example.org -keyout "$web/key.pem" -out "$web/chain.pem" 2>/dev/null
}

# Opens an address with the machine's cookies, follows redirects, and keeps the answer in $web/page. Prints the status and the last address.
# Arguments: machine, address, options of curl.
browse() {
  browser_of "$1" curl --silent --location --max-time 120 --noproxy '*' --connect-to "::${web_host:?}:" --cacert "$web/chain.pem" \
    --cookie "$web/$1.cookies" --cookie-jar "$web/$1.cookies" --output "$web/page" --write-out '%{http_code} %{url_effective}' "${@:3}" "$2"
}

# Whether a page answers with 200 and has a text. Arguments: machine, address, text, options of curl.
shows() { [[ $(browse "$1" "$2" "${@:4}") == 200\ * ]] && grep -qaF -- "$3" "$web/page"; }

require_page() { shows "$@" || web_fault "$2 does not show '$3': $(sed 's/<[^>]*>//g' "$web/page" | tr -s ' \n' ' ' | head -c 1000)"; }

# Sends a form of the page that was opened last. Arguments: machine, path, text of the next page, fields as NAME=VALUE.
send_form() {
  local field fields=()
  for field in "${@:4}" "$(hidden_field __RequestVerificationToken)" "$(hidden_field _once)"; do fields+=(--data-urlencode "$field"); done
  require_page "$1" "${console_address[$1]}$2" "$3" "${fields[@]}"
}

hidden_field() { echo "$1=$(grep -oP "name=\"$1\" value=\"\K[^\"]+" "$web/page" | sed -n 1p)"; }

# Prints what an authenticator app shows (RFC 6238). Argument: its key in base 32.
one_time_code() {
  local mac
  mac=$(printf '%016X' $((EPOCHSECONDS / 30)) | basenc --base16 --decode |
    openssl mac -digest SHA1 -macopt "hexkey:$(basenc --base32 --decode <<<"$1" | basenc --base16)" HMAC)
  printf '%06d' $(((0x${mac:2*0x${mac:39:1}:8} & 0x7FFFFFFF) % 1000000))
}

signs_in() { shows "$1" "${console_address[$1]}/sign-in" 'name="password"'; }

# Creates the first account, and gives it the roles that the checks need. Arguments: machine, its console's log.
set_up_account() {
  local link key
  link=$(grep -oP 'https://\S+/welcome\?link=[\w-]+' <<<"$2" | tail -n 1) || web_fault "The console of $1 has logged no link."
  require_page "$1" "$link" 'id="key"'
  key=$(grep -oP 'id="key">\K[A-Z2-7 ]+' "$web/page" | tr -d ' ')
  send_form "$1" /welcome "Signed in as Check" "link=${link#*=}" account=check name=Check "password=$(openssl rand -hex 12)" \
    "code=$(one_time_code "$key")"
  [[ $1 != hub ]] || return 0
  require_page "$1" "${console_address[$1]}/people" Check
  send_form "$1" /people/roles pathologist account=check roles=administrator roles=pathologist
}

# Only the coordinator or site knows the title of a study. Arguments: machine, study, its protocol.
require_study_page() { require_page "$1" "${console_address[$1]}/studies/$2" "$(sed -n 's/^title: //p' "$3")"; }

# Enters alder's viewer through its console, and gets the cases, one of them, and a picture of its slide. Argument: study.
require_cases() {
  local page slide until=$((SECONDS + 180))
  page=$(browse alder "${console_address[alder]}/studies/$1/cases")
  [[ $page == "200 $viewer_address/studies/"*/cases ]] || web_fault "The console does not lead into the viewer: $page"
  page=${page#200 }
  while [[ $(browse alder "$page.json") == 202\ * ]] && ((SECONDS < until)); do sleep 0.5; done
  require_page alder "$page.json" '"alder-001"'
  require_page alder "${page%s}" '"slides/' --json '{"patient": "alder-001"}'
  slide=$(grep -oP '"folder": ?"\K[^"]+' "$web/page" | sed -n 1p)
  [[ $(browse alder "${page%cases}$slide/0/0_0.jpg") == 200\ * && $(head -c 3 "$web/page" | basenc --base16) == FFD8FF ]] ||
    web_fault "The viewer sends no picture of $slide: $(head -c 1000 "$web/page")"
}

# Fails unless a process sees a socket for guests, and no key or other socket. Argument: its number.
require_no_key_in_sight() {
  local seen
  seen=$(nsenter --target "$1" --mount --root find /var/lib/lamella/ '(' -name '*key.pem' -o -name 'ledger.db' -o -type s ')' -printf '%f\n')
  [[ $seen == guest.sock ]] || web_fault "Process $1 must see one guest.sock, and sees: $seen"
}

# Fails unless a process has descendants that are workers, each in a network of its own. Argument: its number.
require_confined_workers() {
  local worker workers
  workers=$(workers_below "$1")
  [[ -n $workers ]] || web_fault "The viewer has no worker."
  for worker in $workers; do
    [[ $(readlink "/proc/$worker/ns/net") != "$(readlink "/proc/$1/ns/net")" ]] || web_fault "A worker of the viewer is in its network."
  done
}

workers_below() {
  local child
  for child in $(pgrep --parent "$1"); do
    [[ $(readlink "/proc/$child/exe") != */Lamella.Worker.Program ]] || echo "$child"
    workers_below "$child"
  done
}
