# shellcheck shell=bash
# Flags and questions of the set-up. Each question has a flag of the same name.
: "${role:?}" "${version:?}"

declare -A given=() meaning=()
flags=()

# Answers come from descriptor 3, so that no other program can read them away.
exec 3<&0 </dev/null

fail() {
  echo "$1" >&2
  exit 1
}

heading() { printf '\n== %s\n' "$1"; }

# Arguments: a flag without its dashes and with the name of its value, what it means.
offer() {
  flags+=("$1")
  meaning[${1%% *}]=$2
}

show_usage() {
  local flag
  echo "Installs, sets up and starts Lamella $version ($role). Repeating it continues or upgrades, and keeps all data. Run it as root."
  echo "It asks for what no flag says. At the end of its input, it takes the usual answers."
  echo
  for flag in "${flags[@]}"; do
    printf '  --%-26s %s\n' "$flag" "${meaning[${flag%% *}]}"
  done
}

read_flags() {
  local name
  while (($# > 0)); do
    if [[ $1 == --help || $1 == -h ]]; then
      show_usage
      exit 0
    fi
    [[ $1 != --*=* ]] || set -- "${1%%=*}" "${1#*=}" "${@:2}"
    name=${1#--}
    [[ $1 == --?* && -n ${meaning[$name]-} ]] || fail "Unknown flag: $1. To list the flags: $0 --help"
    [[ $# -ge 2 && $2 != --* ]] || fail "$1 needs a value. ${meaning[$name]}"
    given[$name]=$2
    shift 2
  done
}

# Succeeds if one of the named flags was typed, or its question was answered.
is_given() {
  local name
  for name in "$@"; do
    [[ ! -v given[$name] ]] || return 0
  done
  return 1
}

# Asks for a flag's value, unless it is given. Arguments: flag, question, the usual answer.
ask() {
  local name=$1 question=$2 usual=${3-} typed=
  ! is_given "$name" || return 0
  printf '%s%s: ' "$question" "${usual:+ [$usual]}"
  read -r -u 3 typed || true
  [[ -t 3 ]] || echo
  given[$name]=${typed:-$usual}
}

# Asks until the answer fits. Arguments: flag, question, the usual answer, a regular expression, what a fitting answer is like.
ask_for() {
  local name=$1 pattern=$4 hint=$5 was_typed=
  ! is_given "$name" || was_typed=yes
  while true; do
    ask "$name" "$2" "$3"
    [[ ! ${given[$name]} =~ $pattern ]] || return 0
    [[ -t 3 && -z $was_typed ]] || fail "$hint Give it with --$name."
    echo "$hint"
    unset "given[$name]"
  done
}

# Sets $secret from the file that a flag names, or asks for it without showing it. Arguments: flag, question.
ask_secret() {
  secret=
  if is_given "$1"; then
    require_file "$1"
    secret=$(head -n 1 -- "${given[$1]}")
  else
    printf '%s (it is not shown): ' "$2"
    IFS= read -r -s -u 3 secret || true
    echo
  fi
  [[ -n $secret ]] || fail "$2 is missing. Type it, or name a file with --$1."
}

require_file() {
  [[ -n ${given[$1]} ]] || fail "A file is missing. Name it with --$1."
  [[ -f ${given[$1]} ]] || fail "File not found: '${given[$1]}'. Check --$1."
}
