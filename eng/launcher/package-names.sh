# shellcheck shell=bash
# Prints how to install packages on this system. The arguments are Debian's names.
describe_install() {
  if command -v apt-get >/dev/null; then
    echo "sudo apt-get update && sudo apt-get install -y $*"
    return
  fi
  if ! command -v dnf >/dev/null; then
    echo "install what Debian calls $*"
    return
  fi

  local package names='' note=''
  for package in "$@"; do
    case $package in
      libstdc++6) package=libstdc++ ;;
      libgcc-s1) package=libgcc ;;
      libssl3) package=openssl-libs ;;
      libopenslide0) package=openslide note='  # Red Hat has openslide in the repository EPEL.' ;;
    esac
    names+=" $package"
  done
  echo "sudo dnf install -y$names$note"
}
