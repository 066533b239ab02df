# shellcheck shell=bash
# Gives the consoles their name and certificate, and starts them.
: "${role:?}" "${service:?}" "${settings:?}"
declare -A given

certificate=/etc/credstore/lamella-console.pem
host_pattern='^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?$'

# Only a certificate with this in its subject is ever replaced without a flag.
own_mark='Made by Lamella'

# Apple's browsers refuse a certificate that lasts longer.
certificate_days=825
renewal_seconds=$((30 * 24 * 3600))

offer_console() {
  offer "console NAME" "The machine's name in people's browsers, or 'none' for no console."
  offer "certificate FILE" "The console's certificate with its chain (PEM). Without one, the set-up makes one."
  offer "certificate-key FILE" "Its private key (PEM), unless it is in the same file."
}

# Prints the file with a service's options. Argument: console or viewer.
options_of() { echo "$settings/$role-$1"; }

# Prints the name under which the console was set up; nothing if there is no console.
read_console_name() {
  [[ -f $(options_of console) ]] || return 0
  sed -nE 's|.*--address https://([^:/ ]+).*|\1|p' "$(options_of console)"
}

# Arguments: the usual name, then PART:PORT for the console and the viewer.
set_up_console() {
  local usual=$1 name part
  shift
  name=$(read_console_name)
  if is_open console || is_given console certificate certificate-key; then
    heading "The console"
    [[ -z $name ]] || is_given console || given[console]=$name
    ask_for console "This machine's name in people's browsers, or 'none'" "$usual" "$host_pattern" "Write a name such as lamella.example.org."
    name=${given[console],,}
  fi
  if [[ $name == none ]]; then
    for part in "$@"; do systemctl disable --quiet --now "$service-${part%:*}"; done
    echo "No console runs."
    settle console
    return
  fi

  [[ -z $name ]] || choose_certificate "$name"
  if is_given console; then
    for part in "$@"; do write_options "${part%:*}" "$name" "${part#*:}"; done
  fi
  for part in "$@"; do start_part "${part%:*}"; done
  settle console
}

choose_certificate() {
  local name=$1
  if is_open console && [[ ! -f $certificate ]]; then
    ask certificate "PEM file of a certificate for $name, or Enter to make one"
  fi

  if [[ -n ${given[certificate]-} ]]; then
    take_certificate "$name"
  elif needs_own_certificate "$name"; then
    make_certificate "$name"
  elif [[ -f $certificate && $name != "$(read_console_name)" ]] && ! is_for_name "$certificate" "$name"; then
    fail "The console's certificate is not for $name. Give one that is, with --certificate."
  fi
}

has_own_certificate() { [[ $(openssl x509 -in "$certificate" -noout -subject 2>/dev/null) == *"$own_mark"* ]]; }

needs_own_certificate() {
  # A console behind a reverse proxy has options, and no certificate.
  [[ -f $certificate ]] || { [[ ! -f $(options_of console) ]]; return; }
  has_own_certificate || return 1
  ! is_for_name "$certificate" "$1" || ! openssl x509 -in "$certificate" -noout -checkend "$renewal_seconds" >/dev/null
}

is_address() { [[ $1 =~ ^[0-9.]+$ ]]; }

# Arguments: a certificate's file, the name.
is_for_name() {
  local check=-checkhost
  ! is_address "$2" || check=-checkip
  [[ $(openssl x509 -in "$1" -noout "$check" "$2" 2>/dev/null) == *'does match'* ]]
}

take_certificate() {
  local name=$1 chain=${given[certificate]} key public
  require_file certificate
  public=$(openssl x509 -in "$chain" -noout -pubkey 2>/dev/null) || fail "'$chain' has no certificate in the format PEM."
  is_for_name "$chain" "$name" || fail "The certificate '$chain' is not for $name. Give one of its names with --console."
  openssl x509 -in "$chain" -noout -checkend 0 >/dev/null || fail "The certificate '$chain' has expired."

  if grep -q 'PRIVATE KEY' -- "$chain" && ! is_given certificate-key; then given[certificate-key]=$chain; fi
  ask certificate-key "PEM file of its private key"
  require_file certificate-key
  key=${given[certificate-key]}
  [[ $(openssl pkey -in "$key" -passin pass: -pubout 2>/dev/null) == "$public" ]] ||
    fail "'$key' is not that certificate's key, or has a password. To remove one: openssl pkey -in '$key' -out plain-key.pem"

  install -d -m 700 "${certificate%/*}"
  write_private "$certificate" <<<"$(sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' -- "$chain" && echo && openssl pkey -in "$key")"
}

make_certificate() {
  local name=$1 kind=DNS made
  ! is_address "$name" || kind=IP
  made=$(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days "$certificate_days" -subj "/O=$own_mark/CN=${name:0:64}" \
    -addext "subjectAltName=$kind:$name" -addext basicConstraints=critical,CA:FALSE -addext extendedKeyUsage=serverAuth \
    -keyout - 2>/dev/null) || fail "openssl cannot make a certificate for $name. Give one with --certificate."
  install -d -m 700 "${certificate%/*}"
  write_private "$certificate" <<<"$made"
}

# Options that exist keep all but the name, because an administrator may have added some. Arguments: console or viewer, name, port.
write_options() {
  local file name=$2 port=$3 credential=/run/credentials/$service-$1.service/lamella-console.pem
  file=$(options_of "$1")
  if [[ -f $file ]]; then
    write_private "$file" <<<"$(sed -E "s|(--address https://)[^:/ ]+|\\1$name|" "$file")"
    return
  fi
  write_private "$file" <<<"OPTIONS=--listen 0.0.0.0:$port --address https://$name:$port --certificate $credential"
}

is_serving() { [[ $(read_log "$1") == *'is running. Open'* ]]; }

# Starts what was named now, or ran so far. Argument: console or viewer.
start_part() {
  local unit=$service-$1
  is_given console || systemctl is-enabled --quiet "$unit" || return 0
  start_service "$unit" is_serving "$unit"
  [[ $1 != console ]] || console_log=$(read_log "$unit")
}

show_console() {
  local link
  [[ -n ${console_log-} ]] || return 0
  if has_own_certificate; then
    printf "\nBrowsers warn of the console's certificate. Tell people to accept it only with this fingerprint:\n\n  %s\n" \
      "$(openssl x509 -in "$certificate" -noout -fingerprint -sha256)"
  fi
  if link=$(grep -oE 'https?://\S+/welcome\S+' <<<"$console_log"); then
    printf '\nOpen this link to create the first account. It works once:\n\n  %s\n' "$link"
    return
  fi
  printf '\nThe console is at %s\n' "$(sed -n 's/.*is running. Open //p' <<<"$console_log")"
}
