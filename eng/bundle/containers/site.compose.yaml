# A hospital's site of Lamella (docs/containers.md).
services:
  site:
    image: localhost/lamella-site:@VERSION@
    command: [site, run, site]
    restart: always
    stop_grace_period: 60s
    volumes: ["state:/var/lib/lamella", "./data:/srv/data:ro"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    # The worker's sandbox mounts its own /proc, which the kernel refuses while parts of the container's are masked.
    security_opt: [no-new-privileges, "unmask=/proc/*"]
volumes:
  state:
