#!/usr/bin/env bash
# Sets up or upgrades the bundle's role, as root. Each step finds out what is left to do, so an interrupted set-up is simply repeated.
set -euo pipefail
umask 022
export PATH=$PATH:/usr/sbin:/sbin

role=@ROLE@
version=@VERSION@
bundle=$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")

# A damaged or incomplete folder must not get any further.
(cd -- "$bundle" && sha256sum --quiet --strict -c SHA256SUMS) || {
  echo "Files are missing or changed. Check the archive's signature, and unpack it again." >&2
  exit 1
}

# shellcheck source=eng/bundle/setup/questions.sh
source "$bundle/setup/questions.sh"
# shellcheck source=eng/bundle/setup/services.sh
source "$bundle/setup/services.sh"
# shellcheck source=eng/bundle/setup/console.sh
source "$bundle/setup/console.sh"
# shellcheck source=eng/bundle/setup/site.sh
source "$bundle/setup/$role.sh"

typed_command=$(printf '%q ' "$0" "$@")
read_flags "$@"
check_flags
require_machine
require_no_downgrade
echo "Setting up Lamella $version ($role). You can stop with Ctrl-C, and repeat this command later."
trap 'say_how_it_ended $? "$typed_command"' EXIT
trap 'exit 130' INT TERM
begin
set_up
finish
