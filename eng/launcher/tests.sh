# Runs the test programs under test/, and sums up. Raw output: artifacts/test-results/NAME.log.
# Tests with the trait Tier=long run only with --long or --all, and those marked Explicit only with --all.

results=$root/artifacts/test-results
source "$root/eng/launcher/checks.sh"
source "$root/eng/launcher/schedule.sh"
source "$root/eng/launcher/tiers.sh"

run_all_tests() {
  local tiers=everyday names=()
  case ${1-} in
    --long) tiers=long results+=/long; shift ;;
    --all) tiers=all; shift ;;
  esac
  mkdir -p "$results"
  # One test run at a time: they would share the result files and each other's processors.
  take_lock "$root/artifacts/test.pid" "test run"
  rm -f -- "$results"/*.log "$results"/*.exit "$results"/*.xml
  keep_temporary_files_in_memory
  # Tests kill processes, which would leave their pipes for a debugger among the temporary files.
  export DOTNET_EnableDiagnostics=${DOTNET_EnableDiagnostics:-0}

  if [[ $tiers != long ]]; then run_everyday_tests "$@"; fi
  if [[ $tiers != everyday ]]; then run_long_tests "$@"; fi
  if [[ $tiers == all ]]; then
    run_explicit_tests "$@"
    run_release_checks
  fi
  write_slow_classes
  print_slowest
  sum_up "${names[@]}"
}

run_test_program() {
  local name=$1 program=$2 status=0
  shift 2
  # A test that hangs ends the program, and the end of its log names it.
  (cd -- "$root" && timeout --kill-after=1m 70m "$dotnet" exec "artifacts/bin/$program/release/$program.dll" -noColor -noLogo -longRunning 300 \
    -reporter verbose -preEnumerateTheories -result-xml "$results/$name.xml" "$@") \
    </dev/null >"$results/$name.log" 2>&1 || status=$?
  echo "$status" >"$results/$name.exit"
  echo "  $(summary_line "$name" | sed -E "s/^ +$program/$name/")" >&2
}

summary_line() {
  grep -E '^ +[A-Za-z.]+ +Total: [0-9]+' "$results/$1.log" | tail -n 1 || echo "$1 ended without a summary"
}

# The number behind a word of a program's summary, 0 where there is none.
count_of() {
  local line=$1 word=$2
  [[ $line =~ $word:\ ([0-9]+) ]] && echo "${BASH_REMATCH[1]}" || echo 0
}

sum_up() {
  local passed=0 failed=0 skipped=0 name line bad status
  for name in "$@"; do
    line=$(summary_line "$name")
    status=$(cat -- "$results/$name.exit" 2>/dev/null || echo none)
    bad=$(($(count_of "$line" Failed) + $(count_of "$line" Errors)))
    passed=$((passed + $(count_of "$line" Total) - $(count_of "$line" Failed) - $(count_of "$line" Skipped) - $(count_of "$line" 'Not Run')))
    skipped=$((skipped + $(count_of "$line" Skipped)))
    if ((bad > 0)); then
      echo; print_failures "$name"
    elif [[ $status != 0 || $line == *'without a summary' ]]; then
      # A program that crashed or never started is a failure even when no test said so.
      bad=1
      echo; echo "$name ended with exit code $status:"; tail -n 20 -- "$results/$name.log"
    fi
    failed=$((failed + bad))
  done

  failed=$((failed + $(count_failed_checks)))

  local skips refused=0
  skips=$(list_skips "$@"; list_skipped_checks)
  if [[ -n $skips ]]; then
    echo; echo "Skipped:"; show_skips <<<"$skips"
    if [[ ${CI-} == true ]]; then
      local refusals
      refusals=$(refused_skips <<<"$skips")
      if [[ -n $refusals ]]; then
        refused=1
        echo; echo "Skipped without leave (eng/allowed-skips.txt), which fails under CI=true:"; show_skips <<<"$refusals"
      fi
    fi
  fi

  echo
  echo "$passed passed, $failed failed, $skipped skipped"
  ((failed == 0 && refused == 0 && passed > 0))
}

# Each failure from its name to the line before the next test.
print_failures() {
  awk '/^    [^ ].* \[FAIL\]$/ { on = 1 } /^    [^ ].* \[(SKIP|PASS|STARTING|FINISHED)\]/ || /^  [^ ]/ || /^=== / { on = 0 } on' "$results/$1.log"
}

# A line for each skipped test: its name, a tab, the reason.
list_skips() {
  local name
  for name in "$@"; do
    awk '/^    [^ ].* \[SKIP\]$/ { sub(/^ +/, ""); sub(/ \[SKIP\]$/, ""); held = $0; next } held { sub(/^ +/, ""); print held "\t" $0; held = "" }' "$results/$name.log"
  done
}

show_skips() { sed $'s/^/  /; s/\t/: /'; }

# Of the skips on stdin those that are neither listed nor explained by a machine without the real data.
refused_skips() {
  local line name data=${LAMELLA_DATA:-$root/../shared/data}
  while IFS= read -r line; do
    name=${line%%$'\t'*}
    grep -qxF -- "$name" "$root/eng/allowed-skips.txt" && continue
    [[ $line == *$'\treal data is absent'* && ! -d $data ]] && continue
    echo "$line"
  done
}
