# Lamella's coordinator (docs/containers.md).
services:
  coordinator:
    image: localhost/lamella-coordinator:@VERSION@
    command: [coordinator, run, hub]
    restart: always
    stop_grace_period: 30s
    ports: ["7443:7443"]
    volumes: ["state:/var/lib/lamella", "./data:/srv/data:ro"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: [no-new-privileges]
volumes:
  state:
