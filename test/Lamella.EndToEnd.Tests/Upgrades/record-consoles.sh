# shellcheck shell=bash
# Creates accounts in a release's consoles, as people do in a browser. It is sourced by record.sh.
: "${program:?}"

console=http://127.0.0.1:17480

# ReleasedAccountTests.cs has the same two.
password="lamella test password"
authenticator_key=LAMELLATESTKEYLAMELLATESTKEYABCD

# Each account has its own cookies.
browse() { curl --silent --show-error --fail --location --noproxy '*' --cookie "$1.cookies" --cookie-jar "$1.cookies" "${@:2}"; }

# Sends a form with its hidden fields: ACCOUNT PAGE ACTION NAME=VALUE...
send_form() {
  local hidden field fields=()
  mapfile -t hidden < <(browse "$1" "$2" | tr -d '\n' | grep -oP "<form method=\"post\" action=\"$3\".*?</form>" |
    grep -oP '<input type="hidden" name="\K[^"]+" value="[^"]*' | sed 's/" value="/=/')
  for field in "${hidden[@]}" "${@:4}"; do fields+=(--data-urlencode "$field"); done
  browse "$1" "$console$3" "${fields[@]}"
}

# Prints the present code of RFC 6238 for a key in base 32.
print_code() {
  local hash
  hash=$(printf '%016x' $((EPOCHSECONDS / 30)) | xxd -r -p |
    openssl dgst -sha1 -mac HMAC -macopt "hexkey:$(base32 -d <<<"$1" | xxd -p)" -binary | xxd -p)
  printf '%06d' $(((16#${hash:2 * 16#${hash:39}:8} & 0x7fffffff) % 1000000))
}

find_link() { grep -oE "$console/welcome\?link=[0-9a-f]{64}"; }

# Sets password and second factor: ACCOUNT LINK NAME=VALUE...
accept_link() {
  local key
  key=$(browse "$1" "$2" | grep -oP '<code id="key">\K[^<]+' | tr -d ' ')
  send_form "$1" "$2" /welcome "password=$password" "code=$(print_code "$key")" "${@:3}" >/dev/null
}

# Gives a console its manager ada, who adds ben with a role: coordinator|site FOLDER ROLE
write_accounts() (
  "$program" "$1" console "$2" --listen "${console#http://}" >console.log &
  served=$!
  trap 'kill "$served"; wait "$served"' EXIT
  await grep -q 'welcome?link=' console.log
  accept_link ada "$(find_link <console.log)" account=ada "name=Ada Alder"
  accept_link ben "$(send_form ada "$console/people" /people account=ben "name=Ben Birch" "roles=$3" | find_link)"

  # The console has drawn these keys, and the archive takes only keys that are no secret.
  sed -i -E "s/(\"authenticatorKey\": \")[A-Z2-7]+/\1$authenticator_key/" "$2/console/state/people.json"
  rm -r -- "$2/console/state/keys" ./*.cookies console.log
)
