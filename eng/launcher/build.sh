# Builds a part of the house (all, or one of its programs) when something changed since it was last built, and nothing at all otherwise.
# A stamp is as old as the start of the last good build. A file that was edited is newer than it; a file that was added, removed or
# renamed leaves its folder newer. Build output lies in artifacts/, outside the folders that are looked at.

find_dotnet
stamps=$root/artifacts/stamps

# What a build depends on besides the sources: moved folders and another tensor engine make another build.
build_identity() { echo "$root ${TorchRuntime-}"; }

project_of() {
  case $1 in
    all) echo Lamella.slnx ;;
    cli) echo src/Lamella.Cli/Lamella.Cli.csproj ;;
    bench) echo bench/Lamella.Bench/Lamella.Bench.csproj ;;
    faults) echo test/Lamella.Faults/Lamella.Faults.csproj ;;
    fuzz) echo test/Lamella.Fuzz/Lamella.Fuzz.csproj ;;
    bundle) echo eng/Lamella.Bundles/Lamella.Bundles.csproj ;;
  esac
}

program_of() {
  local name
  name=$(basename -- "$(project_of "$1")" .csproj)
  echo "$root/artifacts/bin/$name/release/$name.dll"
}

is_current() {
  local part=$1 stamp=$stamps/$1 folders=("$root/src" "$root/eng")
  [[ -f $stamp && $(<"$stamp") == "$(build_identity)" ]] || return 1
  case $part in
    all | bench | faults | fuzz) folders+=("$root/test" "$root/bench" "$root/samples/csharp") ;;
  esac
  [[ $part == all || -f $(program_of "$part") ]] || return 1
  local files=("$root"/Directory.* "$root"/*.slnx "$root/global.json" "$root/nuget.config" "$root/.editorconfig")
  [[ -z $(find "${folders[@]}" "${files[@]}" -newer "$stamp" -print -quit 2>&1) ]]
}

build_if_changed() {
  local part=$1
  is_current "$part" && return 0
  mkdir -p "$stamps"
  # Two launchers at once: the second waits, then finds the work done.
  take_lock "$root/artifacts/build.pid" build
  is_current "$part" || build "$part"
  release_lock
}

build() {
  local part=$1 log=$root/artifacts/build-$1.log started=$stamps/$1.started
  require_system_packages
  require_sdk
  require_node
  build_identity >"$started"
  local what="Building what changed"
  [[ -d $root/artifacts/bin ]] || what="Building for the first time; packages that are missing are fetched, about 450 MB"
  echo "$what (log: $log) ..." >&2
  if ! compile "$(project_of "$part")" "$log"; then
    grep -E '(error|fatal)( [A-Z]+[0-9]+)?:|: error' "$log" | sort -u | head -n 40 >&2 || tail -n 40 "$log" >&2
    echo "The build failed; the whole log: $log" >&2
    exit 1
  fi
  precompile
  if [[ $part == all ]]; then
    local other
    for other in cli bench faults fuzz bundle; do cp -p -- "$started" "$stamps/$other"; done
  fi
  mv -f -- "$started" "$stamps/$part"
}
