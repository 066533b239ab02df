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
  begin_part "The long tests"
  run_check demo-and-guides check_guides &
  start_cluster_tests long "$@"
  start_marked_programs long '"Tier", "long"' -trait Tier=long "$@"
  # They may take as long as those of release 0.4.0.
  end_part 29
}

run_explicit_tests() {
  begin_part "The explicit tests"
  start_cluster_tests explicit -explicit only "$@"
  start_marked_programs explicit 'Explicit = true' -explicit only "$@"
  end_part
}

# Arguments: the tier, the text that marks its tests in the source, and options for the programs.
start_marked_programs() {
  local tier=$1 mark=$2 program
  shift 2
  for program in $(list_test_programs); do
    grep -rqF --include='*.cs' -- "$mark" "$root/test/$program" || continue
    # These tests often wait for other processes, so three programs keep two cores busy. With more, connections can time out.
    wait_for_jobs 2
    start_test_program "$program.$tier" "$program" -trait- Shard=cluster "$@"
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
