# shellcheck shell=bash
# ./lamella pack --out DIR: makes the NuGet packages of the libraries, and the .NET tool Lamella for this system.
# The tool has a package for each system, because its native libraries differ. The package Lamella only lists these.
: "${root:?}" "${dotnet:?}"

pack() {
  [[ $# -eq 2 && $1 == --out && -n $2 ]] || { echo "Usage: ./lamella pack --out DIR" >&2; return 1; }
  local folder system
  mkdir -p -- "$2"
  folder=$(cd -- "$2" && pwd)
  build_if_changed cli
  system=$("$dotnet" msbuild "$root/src/Lamella.Cli" -getProperty:NETCoreSdkPortableRuntimeIdentifier)
  make_packages "$folder" "$system"
  echo "Packages: $folder"
  echo "Install the command 'lamella':"
  printf '  dotnet tool install --global Lamella --source %q\n' "$folder"
}

# Arguments: the folder, then the systems, as .NET names them.
make_packages() {
  local folder=$1 system systems
  shift
  take_lock "$root/artifacts/build.pid" build
  for system in "$@"; do
    echo "Building the tool for $system. This takes a few minutes ..." >&2
    run_pack Lamella.Cli "$folder" --runtime "$system" "-p:ToolPackageRuntimeIdentifiers=$system" "-p:TorchRuntime=cpu-$system" \
      "-p:ArtifactsPath=$root/artifacts/tool/$system" -p:PublishReadyToRun=true -p:UseAppHost=false -p:SelfContained=false \
      -p:DebugType=none -p:ContinuousIntegrationBuild=true -p:RunAnalyzers=false
  done

  echo "Packing the libraries ..." >&2
  run_pack Lamella.Simulation "$folder" --no-build

  systems=$(IFS=';' && echo "$*")
  run_pack Lamella.Cli "$folder" --no-build "-p:ToolPackageRuntimeIdentifiers=\"$systems\"" -p:PacksOnlyList=true
  release_lock
}

# Arguments: the project, the folder, further options.
run_pack() {
  MSBUILDDISABLENODEREUSE=1 "$dotnet" pack "$root/src/$1" -c Release --output "$2" -nologo -v:quiet "${@:3}" </dev/null
}
