# shellcheck shell=bash
# Runs the compiler for build.sh, and shows its progress.
: "${root:?}"

# Builds a project or the solution ($1), with all output in a log ($2).
compile() {
  local project=$1 log=$2 analyzers=false
  # Analyzers only check the code, and slow the build down. So they run only where the tests are built.
  if [[ $project == *.slnx || -f ${stamps:?}/all ]]; then analyzers=true; fi

  : >"$log"
  show_progress "$log" &
  local watcher=$! status=0
  # The compiler lives for minutes, which is too short to gain from profiling itself or from a garbage collector for servers.
  # It outlives this call, so it gets the log and never the caller's pipe.
  # The current folder chooses the SDK.
  (cd -- "$root" && DOTNET_TieredPGO=0 DOTNET_gcServer=0 DOTNET_TC_CallCountThreshold=0x400 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 \
    MSBUILDDISABLENODEREUSE=1 "${dotnet:?}" build "$root/$project" -c Release -nologo -v:minimal "-p:RunAnalyzers=$analyzers") \
    </dev/null >"$log" 2>&1 || status=$?
  kill "$watcher"
  wait "$watcher" 2>/dev/null || true
  return "$status"
}

# Prints a line every 15 seconds, as long as the launcher lives.
show_progress() {
  local log=$1 seconds=0
  while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    seconds=$((seconds + 1))
    ((seconds % 15 == 0)) || continue
    awk -v seconds="$seconds" '
      $2 == "->" { built++; last = $1 }
      END { print "  " seconds " s: " (built ? "built project " built ", " last : "fetching packages and starting the compiler") }' "$log" >&2
  done
}
