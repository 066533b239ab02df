# Lamella's coordinator (docs/guides/administrator/containers.md). CONSOLES=1 and CONSOLE_HOST=NAME in the file .env add its console.
services:
  coordinator:
    image: localhost/lamella-coordinator:@VERSION@
    command: [coordinator, run, hub]
    restart: always
    stop_grace_period: 30s
    ports: ["7443:7443"]
    volumes: ["state:/var/lib/lamella", "console:/var/lib/lamella/hub/console", "./data:/srv/data:ro,z"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: [no-new-privileges]
  console:
    image: localhost/lamella-coordinator:@VERSION@
    # Debian 12's podman-compose has no profiles.
    deploy: {replicas: "${CONSOLES:-0}"}
    command: [coordinator, console, hub, --state, accounts, --listen, "0.0.0.0:7480", --address, "https://${CONSOLE_HOST}:7480",
      --certificate, /srv/tls/chain.pem, --key, /srv/tls/key.pem]
    restart: always
    ports: ["7480:7480"]
    volumes: ["accounts:/var/lib/lamella", "console:/var/lib/lamella/hub/console:ro", "./tls:/srv/tls:ro,z"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: [no-new-privileges]
volumes:
  state:
  console:
  accounts:
