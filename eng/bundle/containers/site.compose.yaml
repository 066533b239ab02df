# A hospital's site of Lamella (docs/guides/administrator/containers.md). CONSOLES=1 and CONSOLE_HOST=NAME in the file .env add its console and viewer.
services:
  site:
    image: localhost/lamella-site:@VERSION@
    command: [site, run, site, --data, /srv/data]
    restart: always
    stop_grace_period: 60s
    volumes: ["state:/var/lib/lamella", "console:/var/lib/lamella/site/console", "viewer:/var/lib/lamella/site/viewer",
      "stores:/var/lib/lamella/site/stores", "./data:/srv/data:ro,z"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    # The worker's sandbox mounts its own /proc, which the kernel refuses while parts of the container's are masked.
    security_opt: [no-new-privileges, "unmask=/proc/*"]
  console:
    image: localhost/lamella-site:@VERSION@
    # Debian 12's podman-compose has no profiles.
    deploy: {replicas: "${CONSOLES:-0}"}
    command: [site, console, site, --state, accounts, --listen, "0.0.0.0:7481", --address, "https://${CONSOLE_HOST}:7481",
      --certificate, /srv/tls/chain.pem, --key, /srv/tls/key.pem]
    restart: always
    ports: ["7481:7481"]
    volumes: ["accounts:/var/lib/lamella", "console:/var/lib/lamella/site/console:ro", "./tls:/srv/tls:ro,z"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: [no-new-privileges]
  viewer:
    image: localhost/lamella-site:@VERSION@
    deploy: {replicas: "${CONSOLES:-0}"}
    command: [site, viewer, site, --listen, "0.0.0.0:7482", --address, "https://${CONSOLE_HOST}:7482",
      --certificate, /srv/tls/chain.pem, --key, /srv/tls/key.pem]
    restart: always
    stop_grace_period: 60s
    ports: ["7482:7482"]
    volumes: ["viewer:/var/lib/lamella/site/viewer", "stores:/var/lib/lamella/site/stores:ro", "./data:/srv/data:ro,z", "./tls:/srv/tls:ro,z"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    # Its workers have the same sandbox as the site's.
    security_opt: [no-new-privileges, "unmask=/proc/*"]
volumes:
  state:
  console:
  viewer:
  stores:
  accounts:
