#!/usr/bin/env bash
# Runs a researcher's commands as a Windows build under Wine, and compares their files with those of Linux.
# Arguments: the folder of a Windows build, and the command for Linux. One that is missing or empty is built.
# It needs wine, wine64 and binutils. Windows' key agreement and one source of random bytes, which Wine 8 lacks, are imitated.
# It does not test lamella.cmd, OpenSlide, ONNX encoders, TLS, coordinators, sites, consoles, or a real federation's signatures.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
program=${1:-$root/artifacts/windows/program}
linux=${2:-$root/lamella}

# The last two switch off what Intel's OpenMP and .NET cannot do under Wine 8.
export WINEPREFIX=$root/artifacts/tools/wine WINEDEBUG=-all KMP_AFFINITY=disabled DOTNET_EnableWriteXorExecute=0
export OMP_NUM_THREADS=1
unset LAMELLA_COMMAND

prepare_wine() {
  local missing=$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll
  [[ ! -f $missing ]] || return 0
  WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' wineboot -i
  wine winecfg -v win10

  # libvips takes random bytes from a library that Wine 8 lacks. This one forwards the call.
  printf '%s\n' 'LIBRARY bcryptprimitives.dll' EXPORTS 'ProcessPrng = advapi32.SystemFunction036' >forward.def
  [[ -f $missing ]] || ld -m i386pep --shared -e 0 -o "$missing" forward.def
}

windows() { wine "$program/Lamella.Cli.exe" "$@" </dev/null 2>&1 | cat; }

write_table() {
  local i
  echo patient,hospital,age,size,response
  for ((i = 0; i < 360; i++)); do echo "p$i,h$((i % 3)),$((40 + i * 7 % 37)),$((10 + i * 11 % 29 + i % 2 * 12)),$((i % 2))"; done
}

# Arguments: a new folder, and the command.
work_as_researcher() (
  mkdir "$1"
  cd -- "$1"
  write_table >table.csv
  "$2" study new --table table.csv --site hospital --outcome response --predictors age size --out study.yaml
  sed -i -E 's/^(title|question):.*/\1: Response by size/' study.yaml
  "$2" study check study.yaml --data .
  "$2" simulate study.yaml --data . --out results
  "$2" slides build --hospital alder --slides 1 --size 1024 --out painted
  "$2" slides extract painted/slides --out store --unconfined
)

hash wine wineboot ld || { echo "it takes Debian's packages wine, wine64 and binutils"; exit 77; }
[[ -n ${1-} ]] || dotnet publish "$root/src/Lamella.Cli" -c Release -r win-x64 --self-contained -p:TorchRuntime=cpu-win-x64 \
  -p:CustomAfterDirectoryBuildTargets="$root/eng/systems/Wine.targets" \
  -p:ArtifactsPath="$root/artifacts/windows" -p:RunAnalyzers=false -o "$program" -nologo -v:quiet

# Wine shows a mount point as a link that cannot be followed, so the work is on its own drive.
mkdir -p "$WINEPREFIX/drive_c"
work=$(mktemp -d -p "$WINEPREFIX/drive_c")
trap 'rm -rf -- "$work"' EXIT
cd -- "$work"
prepare_wine

echo "== Draft, check, simulate and extract"
work_as_researcher windows windows
work_as_researcher linux "$linux" >/dev/null

echo "== The files are those of Linux"
for name in study.yaml study painted store/contract.json; do diff -r "linux/$name" "windows/$name"; done
cmp {linux,windows}/store/overviews/*.mask.png

echo "== A passport passes in both directions, and predicts"
windows passport check linux/results/passport
"$linux" passport check windows/results/passport
windows predict linux/results --map linux/study/h0.map.yaml --data linux --out windows/predicted --unconfined
"$linux" predict windows/results --map linux/study/h0.map.yaml --data linux --out linux/predicted --unconfined

echo "== The demo simulates, and says so"
windows demo --out windows/demo | tee said
grep -aq 'the demo simulates' said
"$linux" passport check windows/demo/results/passport

echo "== No file has the line ends of Windows"
if LC_ALL=C grep -rlI $'\r$' windows; then exit 1; fi
echo "Every check under Wine passed."
