#!/usr/bin/env bash
# Usage: start-once.sh COMMAND…
# Runs a command that takes the flags of "vivarium up", or that ends in "serve". Succeeds when it has signed in and got
# the page. The members of "up" must also have a leader. "serve" checks a password, which loads its native module.
set -eu
cd "$(mktemp -d)"

start() {
  "$@" >log 2>&1 &
  pid=$!
  trap 'kill "$pid" || true; cat log' EXIT
}
retry() {
  for _ in $(seq 120); do
    if "$@"; then return; fi
    kill -0 "$pid"
    sleep 1
  done
  return 1
}
get() { curl -fsSL --max-time 30 -b cookies -c cookies -H 'Accept: text/html' "$@"; }
has_leader() { get "${address%/enter*}/metrics" | grep '^vivarium_member_leader{.*} 1$'; }

if [ "${!#}" = serve ]; then
  export PASSWORD=only-for-this-start VIVARIUM_ADMIN_PASSWORD_ENV=PASSWORD VIVARIUM_SERVER_LISTEN=127.0.0.1:${PORT:-8180}
  # Signing in needs no ensemble that answers.
  export VIVARIUM_ENSEMBLES_0_NAME=none VIVARIUM_ENSEMBLES_0_CONNECT=127.0.0.1:$((${PORT:-8180} + 1)) VIVARIUM_ENSEMBLES_0_WATCH_ADMIN_PORT=0
  start "$@"
  address=http://$VIVARIUM_SERVER_LISTEN
  retry grep -q '"ensemble-started"' log
  key=$(get "$address/sign-in" -H "Origin: $address" -d "name=admin&password=$PASSWORD" | sed -n 's/.*data-key="\([^"]*\)".*/\1/p')
  get "$address/api/server/me" -H "X-Vivarium-Key: $key" | grep local:admin
else
  start "$@" --port 0
  retry grep -q '^Vivarium is at ' log
  address=$(sed -n 's/^Vivarium is at //p' log | tail -n 1)
  get "$address" >/dev/null
  retry has_leader
fi
get "${address%/enter*}/" | grep '<script.* src='
