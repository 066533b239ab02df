# shellcheck shell=bash
# What `./lamella test` does besides the test programs. It is sourced by tests.sh, and counted there.
: "${root:?}" "${results:?}"

export failed_checks=0 skipped_checks=

# Tests flush thousands of small files, and none depends on a loss of power. In memory, studies take half the time.
keep_temporary_files_in_memory() {
  [[ -z ${TMPDIR-} && -w /dev/shm && $(findmnt -no OPTIONS /dev/shm 2>&1) != *noexec* ]] || return 0
  (($(df -Pk /dev/shm | awk 'NR == 2 { print $4 }') < 8 << 20)) || export TMPDIR=/dev/shm
}

# Runs a command as one check. Exit code 77 means that it cannot run here, for the reason in its last line.
run_check() {
  local name=$1 status=0 log=$results/$1.log
  shift
  (cd -- "$root" && "$@") </dev/null >"$log" 2>&1 || status=$?
  case $status in
    0) echo "  $name: passed" >&2 ;;
    77) skipped_checks+="$name"$'\t'"$(tail -n 1 -- "$log")"$'\n' ;;
    *)
      failed_checks=$((failed_checks + 1))
      echo "  $name: FAILED ($log)" >&2
      tail -n 40 -- "$log"
      ;;
  esac
}

run_long_checks() {
  local scratch
  # The bundle checks replace /dev.
  [[ ${TMPDIR-} != /dev/shm ]] || unset TMPDIR
  scratch=$(mktemp -d)
  mkdir "$scratch/guides" "$scratch/tool"
  run_check guides "$root/eng/guides.sh" "$scratch/guides"
  run_check bundles "$root/lamella" bundle-check
  run_check install-pages check_install_pages
  run_check containers "$root/lamella" bundle-check containers
  run_check tool "$root/eng/launcher/check-tool.sh" "$scratch/tool"
  run_check model-hashes check_model_hashes "$scratch/models"
  rm -rf -- "$scratch"
}

check_install_pages() {
  ((EUID == 0)) || { echo "it takes root"; return 77; }
  "$root/lamella" bundle-check federation
}

# The models of idc are left out: their encoder's results depend on the processor.
check_model_hashes() {
  [[ -d ${LAMELLA_DATA:-$root/../shared/data} ]] || { echo "real data is absent"; return 77; }
  "$root/eng/model-hashes.sh" "$1" | diff --ignore-matching-lines='  idc/' "$root/eng/model-hashes.txt" -
}

print_slowest() {
  echo
  echo "Slowest tests, in seconds:"
  cat -- "$results"/*.xml | grep -o '<test [^>]*>' |
    sed -E 's/.* name="Lamella\.([^"]{1,150}).* time="([0-9]+)[.0-9]*".*/\2 \1/; s/&quot;/"/g' | sort -rn | awk 'NR <= 20 { print "  " $0 }' || true
  echo
}
