#!/usr/bin/env bash
# Encodes tiles in Lamella and in timm, in turn.
set -euo pipefail

cat >peer <<'END'
#!/bin/sh
exec bench/python/run.sh bench/python/vit_peer.py "$@"
END
chmod +x peer
./lamella bench vit --peer ./peer --json run.figures
