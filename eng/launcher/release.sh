# shellcheck shell=bash
# ./lamella release --out DIR --key FILE: makes everything that a release consists of, and publishes nothing.
: "${root:?}" "${dotnet:?}"

# The systems for which the tensor engine has a package (eng/Torch.props).
release_systems=(linux-x64 win-x64 osx-arm64)

release() {
  local folder='' key='' role
  while [[ $# -ge 2 && ($1 == --out || $1 == --key) ]]; do
    if [[ $1 == --out ]]; then folder=$2; else key=$2; fi
    shift 2
  done
  [[ $# -eq 0 && -n $folder && -n $key ]] || { echo "Usage: ./lamella release --out DIR --key FILE" >&2; return 1; }
  require_release_key "$key"
  if [[ -e $folder && -n $(find "$folder" -type f -not -name 'lamella-*' -not -name '*.nupkg' -not -name 'SHA256SUMS*') ]]; then
    echo "'$folder' has other files, which would become part of the release. Choose an empty folder." >&2
    return 1
  fi

  mkdir -p -- "$folder"
  folder=$(cd -- "$folder" && pwd)
  build_if_changed cli
  build_if_changed bundle
  for role in coordinator site; do
    echo "Making the $role's bundle. This takes a few minutes ..." >&2
    "$dotnet" exec "$(program_of bundle)" bundle --role "$role" --out "$folder/lamella-$role.tar.gz" --key "$key" |
      sed -n '/^Packages without licence/,$p; /^Note/p'
  done
  make_packages "$folder/packages" "${release_systems[@]}"
  sign_release "$folder" "$key"
}

require_release_key() {
  command -v openssl >/dev/null || { echo "A release needs Debian's package openssl." >&2; return 1; }
  [[ ! -f $1 ]] || return 0
  echo "There is no key '$1'. Create it once, and keep it to yourself:" >&2
  printf '  (umask 077 && openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out %q)\n' "$1" >&2
  return 1
}

# Arguments: the folder, the key.
sign_release() {
  local version
  version=$("$dotnet" exec "$(program_of cli)" --version)
  (cd -- "$1" && sha256sum lamella-{coordinator,site}.tar.gz packages/*."$version".nupkg >SHA256SUMS)
  openssl dgst -sha256 -sign "$2" -out "$1/SHA256SUMS.sig" "$1/SHA256SUMS"
  echo "Release $version is in $1: both bundles, and in 'packages' the libraries and the tool for ${release_systems[*]}."
  echo "Pass on the key's fingerprint separately: $(openssl pkey -in "$2" -pubout -outform DER | sha256sum | cut -d ' ' -f 1)"
}
