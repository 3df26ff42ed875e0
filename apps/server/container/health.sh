#!/bin/sh
# Exit code 0 if the server of this container serves clients, or its page answers.
set -eu
conf=${ZOO_CONF_DIR:-/conf}
data=${ZOO_DATA_DIR:-/data}
if [ -f "$data/myid" ]; then
  [ -f "$conf/zoo.cfg" ] || conf=$data/generated-conf
  [ -f "$conf/zoo.cfg" ] || conf=/vivarium/apps/server/container
  if /vivarium/apps/cli/bin/zkServer.sh status "$conf/zoo.cfg"; then exit 0; fi
fi
listen=${VIVARIUM_SERVER_LISTEN:+127.0.0.1:${VIVARIUM_SERVER_LISTEN##*:}}
# "vivarium up" writes its address to the lock of its data folder.
locked=$(grep -so '127\.0\.0\.1:[0-9]*' "$data/vivarium.lock" || true)
# A page that a shell has started has a myid too. The AdminServer of a server answers this path with 404.
for address in ${VIVARIUM_HEALTH_ADDRESS:-${listen:-$locked 127.0.0.1:8080 127.0.0.1:8443}}; do
  for scheme in http https; do
    # The certificate names the public host, not this address.
    if wget -q -t 1 -T 5 --no-proxy --no-check-certificate -O /dev/null "$scheme://$address/healthz"; then exit 0; fi
  done
done
exit 1
