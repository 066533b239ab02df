#!/usr/bin/env bash
# Fuzzes Lamella's own parsers with AFL++, guided by coverage and under a memory cap. Fails if an input gives anything but a result or an
# error with a code. Inputs that reach new code stay in artifacts/fuzz, and the next run starts from them.
#   ./lamella fuzz [--seconds N] [PARSER ...]    default: 600 seconds for each parser
#   ./lamella fuzz replay PARSER FILE
set -euo pipefail
program=$1
shift
work=$(cd -- "$(dirname -- "$program")/../../.." && pwd)/fuzz
dotnet=${DOTNET_HOST_PATH:?}

# 512 MiB for managed memory, and 2 GiB together with that of native decoders.
export DOTNET_GCHeapHardLimit=20000000
ulimit -d $((2 << 20))
[[ ${1-} != replay ]] || exec "$dotnet" exec "$program" "$@"

seconds=600
if [[ ${1-} == --seconds ]]; then
  seconds=${2-}
  shift 2 || shift
fi
mapfile -t known < <("$dotnet" exec "$program" list)
(($# > 0)) || set -- "${known[@]}"
for parser in "$@"; do
  [[ " ${known[*]} " == *" $parser "* && $seconds =~ ^[1-9][0-9]*$ ]] || {
    echo "Usage: ./lamella fuzz [--seconds N] [PARSER ...]. The parsers: ${known[*]}" >&2
    exit 1
  }
done
command -v afl-fuzz >/dev/null || {
  echo "Fuzzing needs AFL++. Install it, then repeat the command: sudo apt-get install -y afl++" >&2
  exit 3
}

mkdir -p "$work"
instrumented=$(mktemp -d -p "$work")
TMPDIR=$(mktemp -d -p /dev/shm)
export TMPDIR
trap 'rm -rf -- "$instrumented" "$TMPDIR"' EXIT
cp -al -- "$(dirname -- "$program")/." "$instrumented"
"$dotnet" exec "$program" instrument "$instrumented"

export AFL_SKIP_BIN_CHECK=1 AFL_SKIP_CPUFREQ=1 AFL_NO_AFFINITY=1 AFL_NO_UI=1 AFL_AUTORESUME=1 AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1
export AFL_MAP_SIZE=65536 AFL_TMPDIR=$TMPDIR
status=0
for parser in "$@"; do
  folder=$work/$parser
  mkdir -p "$folder/examples"
  "$dotnet" exec "$program" examples "$parser" "$folder/examples"
  afl-fuzz -i "$folder/examples" -o "$folder" -V "$seconds" -t 10000 -m none -- \
    "$dotnet" exec "$instrumented/Lamella.Fuzz.dll" run "$parser" >"$folder/log" 2>&1 || { tail -n 20 "$folder/log" >&2; exit 1; }
  mapfile -t found < <(find "$folder/default/crashes" "$folder/default/hangs" -name 'id*')
  awk -v parser="$parser" -v found="${#found[@]}" '{ figure[$1] = $3 }
    END { print parser ": " figure["execs_done"] " inputs, " figure["edges_found"] " branches, " found " failures" }' "$folder/default/fuzzer_stats"
  for file in "${found[@]}"; do
    printf '  ./lamella fuzz replay %s %q\n' "$parser" "$file"
    status=1
  done
done
exit "$status"
