# shellcheck shell=bash
# ./lamella pack --out DIR: makes the NuGet packages of the libraries, and the .NET tool Lamella, for this system.
: "${root:?}" "${dotnet:?}"

pack() {
  [[ $# -eq 2 && $1 == --out && -n $2 ]] || { echo "Usage: ./lamella pack --out DIR" >&2; return 1; }
  local folder project
  mkdir -p -- "$2"
  folder=$(cd -- "$2" && pwd)
  build_if_changed cli
  take_lock "$root/artifacts/build.pid" build
  echo "Packing the libraries and the tool ..." >&2
  for project in Lamella.Simulation Lamella.Cli; do
    MSBUILDDISABLENODEREUSE=1 "$dotnet" pack "$root/src/$project" -c Release --no-build --output "$folder" -nologo -v:quiet </dev/null
  done
  release_lock
  echo "Packages: $folder"
  echo "Install the command 'lamella':"
  printf '  dotnet tool install --global Lamella --source %q\n' "$folder"
}
