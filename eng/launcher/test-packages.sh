# shellcheck shell=bash
# Installs what a tier of tests needs, after saying so. A test whose program is missing is skipped by name.
: "${root:?}"

# The everyday tests need a browser, a linter and a mail server, none of which brings a service.
list_missing_tools() {
  command -v shellcheck >/dev/null || echo shellcheck
  command -v chromium-headless-shell >/dev/null || printf '%s\n' chromium-headless-shell fonts-liberation
  [[ -d /usr/lib/python3/dist-packages/aiosmtpd ]] || echo python3-aiosmtpd
}

# The long tests start servers of their own from these packages, and build firewalls in network namespaces of their own.
list_missing_servers() {
  local PATH=$PATH:/sbin:/usr/sbin
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || echo postgresql
  command -v nft >/dev/null || echo nftables
  command -v ip >/dev/null || echo iproute2
  command -v slurmctld >/dev/null || echo slurm-wlm
  command -v munged >/dev/null || echo munge
  command -v nginx >/dev/null || echo nginx
  [[ -e /usr/share/orthanc/plugins/libOrthancDicomWeb.so ]] || echo orthanc-dicomweb
}

# A release is also checked in containers and under Wine.
list_missing_stand_ins() {
  local program PATH=$PATH:/sbin:/usr/sbin:/usr/lib/podman:/usr/lib/wine
  for program in buildah podman podman-compose runc netavark aardvark-dns iptables debootstrap wine64 wine; do
    command -v "$program" >/dev/null || echo "$program"
  done
  command -v ld >/dev/null || echo binutils
}

# Takes the arguments of `./lamella test`.
require_test_packages() {
  local missing
  missing=$(list_missing_tools)
  if [[ ${1-} == --long || ${1-} == --all ]]; then
    missing+=" $(list_missing_servers)"
    require_rclone
  fi
  if [[ ${1-} == --all ]]; then missing+=" $(list_missing_stand_ins)"; fi
  # shellcheck disable=SC2086 # Each word is a package.
  install_test_packages $missing
}

install_test_packages() {
  (($# > 0)) || return 0
  if ! command -v apt-get >/dev/null; then
    echo "Some tests may be skipped. They need these programs, as Debian names them: $*" >&2
    return 0
  fi
  if ((EUID != 0)); then
    echo "Some tests are skipped; to run them: sudo apt-get install -y --no-install-recommends $*" >&2
    return 0
  fi

  echo "Installing for the tests, and leaving no new service running: $*" >&2
  local package known_services
  known_services=$(list_services)
  for package in "$@"; do
    # Recommended packages would add a printing system and other services.
    install_packages --no-install-recommends "$package" || echo "$package could not be installed; tests with it are skipped." >&2
  done
  disable_services_except "$known_services"
}

# Prints those services of the servers above that the machine has.
list_services() {
  local service
  for service in postgresql slurmctld slurmd munge nginx orthanc; do
    if [[ -e /etc/init.d/$service ]]; then echo "$service"; fi
  done
  for service in podman.{socket,service} podman-restart.service podman-auto-update.{timer,service}; do
    if [[ -e /lib/systemd/system/$service ]]; then echo "$service"; fi
  done
}

# Debian starts a server when it is installed. A service that the machine had before stays as it is.
disable_services_except() {
  local service PATH=$PATH:/sbin:/usr/sbin
  for service in $(list_services); do
    if grep -qxF -- "$service" <<<"$1"; then continue; fi
    disable_service "$service" >/dev/null 2>&1 || echo "The new service $service could not be disabled. The tests do not use it." >&2
  done
}

disable_service() {
  if [[ -e /etc/init.d/$1 ]]; then
    invoke-rc.d --quiet "$1" stop || true
    update-rc.d "$1" disable
  else
    systemctl stop "$1" || true
    systemctl disable "$1"
  fi
}

# The tests' S3 server is rclone 1.65 or newer. Debian 12 has an older one, so it comes from conda-forge.
require_rclone() {
  local folder=$root/artifacts/tools/rclone
  [[ -x $folder/bin/rclone || $(/usr/bin/rclone serve s3 --help 2>&1) == *--auth-key* ]] && return 0
  if command -v micromamba >/dev/null; then
    echo "Installing for the tests, in $folder: rclone" >&2
    micromamba create -q -y -p "$folder" --override-channels -c conda-forge 'rclone>=1.65' >/dev/null && return 0
  fi
  echo "The test with S3 is skipped; to run it, install rclone 1.65 or newer, or micromamba." >&2
}
