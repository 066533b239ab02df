#!/usr/bin/env bash
# Runs the demo in the current folder, and requires its answers and pages, in at most two screens of output.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/.." && pwd)
two_screens=48

fail() { echo "$1" >&2; exit 1; }

# Arguments: a file, and words that it must contain.
require_words() { grep -qF -- "$2" "$1" || fail "$1 does not say: $2"; }

"$root/lamella" demo | tee demo.txt
(($(wc -l <demo.txt) <= two_screens)) || fail "The demo prints more than $two_screens lines."
require_words demo.txt "the slide score is associated with the outcome beyond"
require_words lamella-demo/report.html "The model relies most on lymphocytes"
require_words lamella-demo/report.html "No person read the tiles"
require_words lamella-demo/findings.json '"overOwn": {'
[[ -s lamella-demo/cases/index.html ]] || fail "The demo wrote no page of cases."
if grep -rqF 'has no roster' lamella-demo/cases; then fail "The demo's cases doubt which patients were tested."; fi
