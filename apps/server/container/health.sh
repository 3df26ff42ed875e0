#!/bin/sh
# Exit code 0 if the server of this container serves clients, or its page answers.
set -eu
conf=${ZOO_CONF_DIR:-/conf}
if [ -f "${ZOO_DATA_DIR:-/data}/myid" ]; then
  [ -f "$conf/zoo.cfg" ] || conf=/vivarium/apps/server/container
  if /vivarium/apps/cli/bin/zkServer.sh status "$conf/zoo.cfg"; then exit 0; fi
fi
# A page that a shell has started has a myid too. The AdminServer of a server answers this path with 404.
wget -q -t 1 -T 5 --no-proxy -O /dev/null http://127.0.0.1:8080/healthz || exit 1
