# shellcheck shell=bash
# What `./lamella test` does besides the test programs. It is sourced by tests.sh, and counted there.
: "${root:?}" "${results:?}"

# Tests flush thousands of small files, and none depends on a loss of power. In memory, studies take half the time.
keep_temporary_files_in_memory() {
  [[ -z ${TMPDIR-} && -w /dev/shm && $(findmnt -no OPTIONS /dev/shm 2>&1) != *noexec* ]] || return 0
  (($(df -Pk /dev/shm | awk 'NR == 2 { print $4 }') < 8 << 20)) || export TMPDIR=/dev/shm
}

# Runs a command as one check. Exit code 77 means that it cannot run here, for the reason in its last line.
run_check() {
  local name=$1 status=0 log=$results/$1.log begun=$SECONDS
  shift
  (cd -- "$root" && "$@") </dev/null >"$log" 2>&1 || status=$?
  echo "$status" >"$results/$name.check.exit"
  case $status in
    0) echo "  $name: passed in $(format_seconds $((SECONDS - begun)))" >&2 ;;
    77) ;;
    *)
      echo "  $name: FAILED ($log)" >&2
      tail -n 40 -- "$log"
      ;;
  esac
}

count_failed_checks() { cat -- "$results"/*.check.exit | grep -cvxE '0|77' || true; }

# A line for each skipped check: its name, a tab, the reason.
list_skipped_checks() {
  local file name
  for file in "$results"/*.check.exit; do
    name=$(basename -- "$file" .check.exit)
    [[ $(<"$file") != 77 ]] || printf '%s\t%s\n' "$name" "$(tail -n 1 -- "$results/$name.log")"
  done
}

check_guides() {
  local scratch status=0
  scratch=$(mktemp -d)
  "$root/eng/guides.sh" "$scratch" || status=$?
  rm -rf -- "$scratch"
  return "$status"
}

run_release_checks() {
  local scratch
  begin_part "The release checks"
  # The bundle checks replace /dev.
  [[ ${TMPDIR-} != /dev/shm ]] || unset TMPDIR
  scratch=$(mktemp -d)
  mkdir "$scratch/tool"
  run_check advisories "$root/eng/check-advisories.sh"
  run_check bundles "$root/lamella" bundle-check
  run_check install-pages check_install_pages
  run_check containers "$root/lamella" bundle-check containers
  run_check nodes "$root/eng/check-nodes.sh"
  run_check workflow "$root/eng/check-workflow.sh"
  run_check rhel9 "$root/eng/systems/check-rhel9.sh"
  run_check kubernetes "$root/eng/check-kubernetes.sh"
  run_check python "$root/bench/python/run.sh" -m unittest discover -s test/python
  run_check wine "$root/eng/systems/check-wine.sh"
  run_check tool "$root/eng/launcher/check-tool.sh" "$scratch/tool"
  run_check model-hashes "$root/eng/model-hashes.sh" "$scratch/models"
  rm -rf -- "$scratch"
  end_part
}

check_install_pages() {
  ((EUID == 0)) || { echo "it takes root"; return 77; }
  "$root/lamella" bundle-check federation
}

print_slowest() {
  echo
  echo "Slowest tests, in seconds:"
  cat -- "$results"/*.xml | grep -o '<test [^>]*>' |
    sed -E 's/.* name="Lamella\.([^"]{1,150}).* time="([0-9]+)[.0-9]*".*/\2 \1/; s/&quot;/"/g' | sort -rn | awk 'NR <= 20 { print "  " $0 }' || true
  echo
}
