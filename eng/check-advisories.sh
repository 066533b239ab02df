#!/usr/bin/env bash
# Fails if NuGet knows an advisory on any package of the solution, or on the bundles' runtime.
# Exit code 77 means that the advisories could not be fetched.
set -euo pipefail
cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.."
scratch=$(mktemp -d)
trap 'rm -rf -- "$scratch"' EXIT

# NuGet is silent about a source without advisories, unless it is named as the source for audits.
source_line=$(grep -F 'protocolVersion=' nuget.config)
sed "s#</configuration>#<auditSources>$source_line</auditSources>&#" nuget.config >"$scratch/nuget.config"

# In an empty folder, NuGet cannot repeat the result of an earlier audit. IsBundle selects the runtime that bundles get.
MSBUILDDISABLENODEREUSE=1 "${DOTNET_HOST_PATH:-dotnet}" restore Lamella.slnx --configfile "$scratch/nuget.config" --no-http-cache \
  "-p:ArtifactsPath=$scratch" -p:NuGetAudit=true -p:IsBundle=true | tee "$scratch/log"

if grep -q 'NU190[1-4]' "$scratch/log"; then
  echo "These packages have advisories. Raise their versions in Directory.Packages.props."
  exit 1
fi
if grep -q 'NU190[05]' "$scratch/log"; then
  echo "not tried, because the advisories could not be fetched"
  exit 77
fi
echo "No package has an advisory."
