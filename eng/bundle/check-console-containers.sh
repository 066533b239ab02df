# shellcheck shell=bash
# What check-containers.sh proves of the consoles' containers, at hub and alder. Expects its functions, $here, $work and $address.
# shellcheck source=eng/bundle/check-consoles.sh
source "${here:?}/check-consoles.sh"

browser_of() { "${@:2}"; }

process_of() { podman inspect --format '{{.State.Pid}}' "$1"; }

start_consoles() {
  local machine name
  [[ $(podman ps --all --format '{{.Names}}') != *_console_* ]] || fail "A console runs without CONSOLES=1."
  web=${work:?}/web web_host=${address:?}
  make_web_certificate
  for machine in hub alder; do
    install -d "$machine/tls"
    install -m 400 -o 10001 "$web/chain.pem" "$web/key.pem" "$machine/tls"
    name=${console_address[$machine]#https://}
    printf 'CONSOLES=1\nCONSOLE_HOST=%s\n' "${name%:*}" >"$machine/.env"
    compose "$machine" up -d >/dev/null
  done
  for machine in hub alder; do
    eventually "the console of $machine serves its sign-in page" signs_in "$machine"
    set_up_account "$machine" "$(podman logs "${machine}_console_1" 2>&1)"
  done
}

# Paints slides into a site's data folder, and has its container extract them into the volume that the viewer reads.
add_slides() {
  local site=$1 store=/var/lib/lamella/site/stores/painted
  install -d -o 10001 "$site/data/slides"
  podman run --rm --network none --volume "$work/$site/data/slides:/srv/data/slides" \
    "$(podman inspect --format '{{.ImageName}}' "$(container_of "$site")")" \
    slides build --out /srv/data/slides --hospital "$site" --slides 24 --size 1024 | tail -n 2
  lamella "$site" slides extract /srv/data/slides --out "$store" --table /srv/data/slides/slides.csv | tail -n 2
  echo 'tables: [{file: slides/slides.csv, patient: patient}]' >"$site/data/slides.yaml"
  lamella "$site" site cohort add site slides --map /srv/data/slides.yaml --store "$store"
}

run_slide_study() {
  local site dossier
  sed 's/^study: .*/study: slides/; s/rounds: [0-9]*/rounds: 3/' "$here/check-federation.yaml" >hub/data/slides.yaml
  lamella hub study propose /srv/data/slides.yaml --at hub --purpose "To check the viewer" --by "Dr Researcher"
  for site in alder birch; do
    add_slides "$site"
    eventually "the study reaches $site" prints "Study slides" lamella "$site" site status site
    dossier=$(lamella "$site" site review site slides --cohort slides --out dossier-slides | sed -n 1p)
    lamella "$site" site approve site slides --cohort slides --by "Dr Steward" --role "data steward" --yes --dossier "$dossier"
  done
  timeout 600 podman exec "$(container_of hub)" lamella study watch slides --at hub | tail -n 3
}

prove_consoles() {
  local machine container pid
  for machine in hub alder; do require_study_page "$machine" check "$here/check-containers.yaml"; done
  run_slide_study
  require_cases slides
  require_confined_workers "$(process_of alder_viewer_1)"
  [[ $(podman logs alder_viewer_1 2>&1) == *"keeps this process from opening network connections"* ]] || fail "The viewer can connect out."
  for container in hub_console_1 alder_console_1 alder_viewer_1; do
    pid=$(process_of "$container")
    require_no_key_in_sight "$pid"
    [[ $(awk '/^(Uid|CapBnd|NoNewPrivs):/ { printf "%s ", $2 }' "/proc/$pid/status") == "10001 0000000000000000 1 " ]] ||
      fail "$container runs with privileges."
  done
}
