# shellcheck shell=bash
# The three tiers of tests, which run one after another. It is sourced by tests.sh. Arguments go to the test programs.
: "${root:?}"

run_everyday_tests() {
  local program
  begin_part "The everyday tests"
  # The linters use one core, so they must not be left running alone at the end.
  run_check lint "$root/eng/lint/lint.sh" &
  for program in $(list_test_programs); do
    wait_for_jobs 1
    start_test_program "$program" "$program" -trait- Shard=cluster -trait- Tier=long "$@"
  done
  end_part 10
}

run_long_tests() {
  local program started_programs=0
  begin_part "The long tests"
  start_cluster_tests long "$@"
  for program in $(list_marked_programs '"Tier", "long"'); do
    # Two jobs keep two cores busy. A third makes all last longer, while their browsers and services keep polling.
    wait_for_jobs 1
    start_test_program "$program.long" "$program" -trait- Shard=cluster -trait Tier=long "$@"
    # The guides come third, because the two longest programs must not be left running alone at the end.
    started_programs=$((started_programs + 1))
    ((started_programs == 2)) || continue
    wait_for_jobs 1
    run_check demo-and-guides check_guides &
  done
  # They may take as long as those of release 0.4.0.
  end_part 29
}

run_explicit_tests() {
  local program
  begin_part "The explicit tests"
  start_cluster_tests explicit -explicit only "$@"
  for program in $(list_marked_programs 'Explicit = true'); do
    # These tests often wait for other processes, so three programs keep two cores busy. With more, connections can time out.
    wait_for_jobs 2
    start_test_program "$program.explicit" "$program" -trait- Shard=cluster -explicit only "$@"
  done
  end_part
}

# Prints the test programs whose source contains a text.
list_marked_programs() {
  local program
  for program in $(list_test_programs); do
    if grep -rqF --include='*.cs' -- "$1" "$root/test/$program"; then echo "$program"; fi
  done
}

# Tests on the cluster run one at a time and mostly wait for its scheduler, so they have a process of their own.
start_cluster_tests() {
  local tier=$1
  shift
  start_test_program "Lamella.EndToEnd.Tests.Cluster.$tier" Lamella.EndToEnd.Tests -trait Shard=cluster "$@"
}

# Arguments: the name of its log, the program, and its options.
start_test_program() {
  names+=("$1")
  run_test_program "$@" &
}
