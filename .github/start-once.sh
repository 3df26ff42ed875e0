#!/usr/bin/env bash
# Usage: start-once.sh COMMAND…
# Runs a command that takes the flags of "vivarium up". Succeeds when it serves its page, and its members have a leader.
set -eu
cd "$(mktemp -d)"
"$@" --port 0 >log 2>&1 &
pid=$!
trap 'kill "$pid" || true; cat log' EXIT

retry() {
  for _ in $(seq 120); do
    if "$@"; then return; fi
    kill -0 "$pid"
    sleep 1
  done
  return 1
}
get() { curl -fsSL --max-time 30 -b cookies -c cookies -H 'Accept: text/html' "$1"; }
has_leader() { get "${address%/enter*}/metrics" | grep '^vivarium_member_leader{.*} 1$'; }

retry grep -q '^Vivarium is at ' log
address=$(sed -n 's/^Vivarium is at //p' log | tail -n 1)
get "$address" >/dev/null
get "${address%/enter*}/" | grep '<script.* src='
retry has_leader
