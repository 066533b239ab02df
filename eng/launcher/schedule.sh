# shellcheck shell=bash
# The order of a test run, its progress and its time. It is sourced by tests.sh.
: "${root:?}"

# A line for each slow test class: its seconds and its name. Test programs read it too, and start these classes first.
slow_classes=$root/eng/slow-classes.txt

# Prints the test programs, the longest first, so that none is left running alone at the end.
list_test_programs() {
  local folder
  for folder in "$root"/test/*.Tests; do
    awk -v name="${folder##*/}" 'index($2, name ".") == 1 { sum += $1 } END { print sum + 0, name }' "$slow_classes"
  done | sort -srn | cut -d' ' -f2
}

# Waits until at most a number of background jobs are running, and prints the progress every 20 seconds.
wait_for_jobs() {
  while (($(jobs -rp | wc -l) > $1)); do
    # Each look starts four processes, which take time from the tests.
    sleep 1
    ((SECONDS >= next_progress)) || continue
    next_progress=$((SECONDS + 20))
    cat -- "${results:?}"/*.log | awk -v at="$(format_seconds $((SECONDS - ${started:?})))" '
      / \[FINISHED\]/ { done++ } / \[NOT RUN\]/ { done-- } / \[FAIL\]$/ { failed++ }
      END { printf "  %s: %d tests have run, %d failed\n", at, done, failed }' >&2
  done
}

format_seconds() { printf '%d min %02d s' $(($1 / 60)) $(($1 % 60)); }

# Prints the title of a part of the run, and starts its clock.
begin_part() {
  echo "$1:" >&2
  started=$SECONDS next_progress=$((SECONDS + 20))
  read_processor_seconds
  processor_at_start=$processor_seconds
}

# Sets $processor_seconds to the time of all ended children. A subshell would count only its own.
read_processor_seconds() {
  times >"${results:?}/times"
  processor_seconds=$(awk -F'[ms ]' 'END { printf "%d", 60 * ($1 + $4) + $2 + $5 }' "$results/times")
}

# Waits for the part's jobs, and prints its time. A budget, in minutes on two quiet cores, never fails a run: a busy machine is no error.
end_part() {
  wait_for_jobs 0
  wait
  local budget=${1-} seconds=$((SECONDS - started)) verdict=
  read_processor_seconds
  if [[ -n $budget ]]; then
    if ((seconds <= 60 * budget)); then verdict=", within"; else verdict=", OVER"; fi
    verdict+=" the budget of $budget min"
  fi
  echo "Time: $(format_seconds "$seconds")$verdict ($((processor_seconds - processor_at_start)) processor seconds)"
}

# Writes this run's slow classes in the form of eng/slow-classes.txt.
write_slow_classes() {
  cat -- "$results"/*.xml | grep -o '<test [^>]*>' | sed -E 's/.* time="([.0-9]+)".* type="([^"]+)".*/\1 \2/' |
    awk '{ sum[$2] += $1 } END { for (name in sum) if (sum[name] >= 5) printf "%d %s\n", sum[name], name }' |
    sort -rn >"$results/slow-classes.txt" || true
}
