# What has to be on the machine before a build: the .NET SDK and Node.js (never installed from here), and a few system packages (installed when root).

# Sets $dotnet; the usual places are looked at where it is not on the PATH.
find_dotnet() {
  local candidate
  for candidate in "$(command -v dotnet || true)" "${DOTNET_ROOT-}/dotnet" "$HOME/.dotnet/dotnet" /usr/share/dotnet/dotnet /usr/lib/dotnet/dotnet; do
    if [[ -n $candidate && -x $candidate ]]; then
      dotnet=$candidate
      export DOTNET_HOST_PATH=$dotnet
      return 0
    fi
  done
  explain_missing_sdk
}

require_sdk() {
  (cd -- "$root" && "$dotnet" --version 2>/dev/null) | grep -q '^11\.' || explain_missing_sdk
}

explain_missing_sdk() {
  cat >&2 <<'TEXT'
Lamella needs the .NET 11 SDK, which is not on this machine. On Debian 12, as root:

  apt-get install -y curl ca-certificates
  curl -fsSLO https://packages.microsoft.com/config/debian/12/packages-microsoft-prod.deb
  dpkg -i packages-microsoft-prod.deb && apt-get update && apt-get install -y dotnet-sdk-11.0

Other systems: https://dotnet.microsoft.com/download/dotnet/11.0. Then run the same command again.
TEXT
  exit 3
}

# npm fetches the viewer of slides. Debian 12's own Node.js is too old, so the launcher does not install it.
require_node() {
  local version
  version=$(node --version 2>/dev/null || true)
  [[ $version =~ ^v([0-9]+) ]] && ((BASH_REMATCH[1] >= 26)) && command -v npm >/dev/null && return 0
  echo "Lamella is built with Node.js 26 and its npm. Install them from https://nodejs.org/en/download, then run the same command again." >&2
  exit 3
}

# The packages behind the libraries that .NET, libtorch, ONNX Runtime and libvips ask the system for; libtorch brings its own OpenMP.
# OpenSlide reads whole-slide images; 3.4.1 is Debian's, 4.x is taken where it is installed.
require_system_packages() {
  [[ $OSTYPE == linux* ]] || return 0
  require_bubblewrap
  local missing=() libraries
  libraries=$(PATH=$PATH:/sbin:/usr/sbin ldconfig -p)
  [[ $libraries == *libstdc++.so.6* ]] || missing+=(libstdc++6)
  [[ $libraries == *libgcc_s.so.1* ]] || missing+=(libgcc-s1)
  [[ $libraries == *libssl.so.3* ]] || missing+=(libssl3)
  [[ $libraries == *libopenslide.so.[01]* ]] || offer_openslide
  [[ -e /etc/ssl/certs/ca-certificates.crt || -e /etc/pki/tls/certs/ca-bundle.crt ]] || missing+=(ca-certificates)
  [[ ${#missing[@]} -eq 0 ]] && return 0

  if ! command -v apt-get >/dev/null; then
    echo "System packages seem to be missing: $(describe_install "${missing[@]}")" >&2
    return 0
  fi
  if [[ $EUID -ne 0 ]]; then
    echo "System packages are missing. Run this, then the same command again:" >&2
    echo "  $(describe_install "${missing[@]}")" >&2
    exit 3
  fi
  echo "Installing system packages: ${missing[*]}" >&2
  install_packages "${missing[@]}"
}

# Only scanners' formats need it, so the build continues without it.
offer_openslide() {
  if [[ $EUID -eq 0 ]] && command -v apt-get >/dev/null; then
    echo "Installing to read scanners' slides: libopenslide0" >&2
    install_packages libopenslide0 && return 0
  fi
  echo "OpenSlide is missing. The demo runs without it; to read scanners' slides: $(describe_install libopenslide0)" >&2
}

# Locks a site's worker in. Without it a site begins no work unless its policy allows that.
require_bubblewrap() {
  command -v bwrap >/dev/null && return 0
  if [[ $EUID -ne 0 ]] || ! command -v apt-get >/dev/null; then
    echo "A site's worker cannot be confined, so sites begin no work; to change that: $(describe_install bubblewrap)" >&2
    return 0
  fi
  echo "Installing to confine a site's worker: bubblewrap" >&2
  install_packages bubblewrap || echo "bubblewrap could not be installed; sites begin no work unless their policy says 'confinement: optional'." >&2
}

install_packages() {
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$@" >/dev/null
}
