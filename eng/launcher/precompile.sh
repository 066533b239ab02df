# shellcheck shell=bash
# Replaces the built assemblies by their ReadyToRun form, so that a new process does not spend most of its time compiling.
# The build restores the plain assemblies each time, so each compiled one is kept, under the name, size and time of its source.
# Native AOT is no option, because JSON and HDF5 are read by reflection.
: "${root:?}"

precompiled=$root/artifacts/precompiled

# Ours, and the libraries of which most processes run a large part. The others would cost the build more time than they save.
busy_assemblies='Lamella|CsvHelper|Google.Protobuf|Grpc|Microsoft.Data.Sqlite|NetVips|PureHDF|SQLitePCLRaw|System.CommandLine'
busy_assemblies+='|System.Diagnostics|YamlDotNet|xunit.v3'

# Programs work without it, only more slowly, so a failure is a note and no error.
precompile() {
  [[ $OSTYPE == linux* ]] || return 0
  local log=$root/artifacts/precompile.log
  [[ -d $precompiled ]] || echo "  Compiling ahead of time, so that the programs start faster ..." >&2
  mkdir -p "$precompiled"
  { find_precompiler && precompile_outputs; } </dev/null >"$log" 2>&1 ||
    echo "The programs start slowly, because they could not be compiled ahead of time (log: $log)." >&2
}

# Sets $precompiler and $frameworks. Another SDK or another recipe starts with an empty folder.
find_precompiler() {
  local paths=$precompiled/paths recipe
  recipe="$(cd -- "$root" && "${dotnet:?}" --version) $(cksum <"${BASH_SOURCE[0]}")"
  if [[ $(cat -- "$precompiled/recipe") != "$recipe" || ! -f $(head -n 1 -- "$paths") ]]; then
    rm -rf -- "${precompiled:?}"/*
    MSBUILDDISABLENODEREUSE=1 "$dotnet" msbuild "$root/eng/Precompiler.proj" -restore -t:WritePaths "-p:PathsFile=$paths" || return
    echo "$recipe" >"$precompiled/recipe"
  fi
  { read -r precompiler && mapfile -t frameworks; } <"$paths"
}

precompile_outputs() {
  local key file
  local -A sources=()
  while IFS=$'\t' read -r key file; do
    [[ -f $precompiled/$key ]] || is_precompiled "$file" || sources[$key]=$file
  done < <(list_assemblies)
  for key in "${!sources[@]}"; do
    while (($(jobs -rp | wc -l) >= $(nproc))); do wait -n; done
    compile_assembly "${sources[$key]}" "$precompiled/$key" &
  done
  wait

  local status=0
  while IFS=$'\t' read -r key file; do
    if [[ -f $precompiled/$key ]]; then ln -f -- "$precompiled/$key" "$file"; else is_precompiled "$file"; fi || status=1
  done < <(list_assemblies)
  # What no output links to belongs to an earlier build.
  find "$precompiled" -name '*.dll' -links 1 -delete
  return "$status"
}

# A line for each assembly in each program's output: its key, a tab, its path. The fuzzer can only instrument plain assemblies.
# A library's output lacks the packages, and without them the compiler would skip every method that uses one.
list_assemblies() {
  local settings=("$root"/artifacts/bin/*/release/*.runtimeconfig.json)
  find "${settings[@]%/*}" -maxdepth 1 -regextype posix-extended -regex ".*/($busy_assemblies)[^/]*\.dll" \
    -not -path '*/Lamella.Fuzz/release/*' -printf '%s-%T@-%f\t%p\n' | sort -u
}

compile_assembly() {
  local references=("${frameworks[@]}" "${1%/*}")
  references=("${references[@]/#/--reference=}")
  "$precompiler" "$1" "${references[@]/%//*.dll}" --optimize --out "$2.part" && mv -f -- "$2.part" "$2"
}

# The compiler marks an image for Linux in the machine field of its header; a plain assembly has that of x86 or x64 there.
is_precompiled() {
  local machine
  machine=$(od -An -tx2 -j132 -N2 -- "$1")
  [[ $machine != *014c && $machine != *8664 ]]
}
