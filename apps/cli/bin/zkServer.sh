#!/bin/sh
# The verbs, environment and exit codes of Apache's zkServer.sh, run by Vivarium's server.

# Environment files are written for bash, which runs Apache's script.
if [ -z "${BASH_VERSION:-}" ] && command -v bash >/dev/null; then exec bash "$0" "$@"; fi

script=$(readlink -f -- "$0")
here=$(CDPATH='' cd -- "$(dirname -- "$script")" && pwd)

# Reads the environment files in $conf, which may look at the script's arguments.
read_environment() {
  for name in zookeeper-env.sh java.env; do
    if [ -f "$conf/$name" ]; then
      set -a # What they set without `export` counts too.
      case $conf in
        /*) . "$conf/$name" ;;
        *) . "./$conf/$name" ;;
      esac
      set +a
    fi
  done
}

# They lie in ZOOCFGDIR, which --config replaces; without either, beside the zoo.cfg that config-path.ts finds.
conf=${ZOOCFGDIR:-}
if [ "${1:-}" = --config ]; then conf=${2:-}; fi
if [ -n "$conf" ]; then
  read_environment "$@"
else
  verb=
  given=
  for word; do
    case $word in
      -*) ;;
      *) if [ -n "$verb" ]; then given=$word; else verb=$word; fi ;;
    esac
  done
  conf=$(dirname -- "${given:-conf/zoo.cfg}")
  read_environment "$@"
  if [ -z "${ZOOCFGDIR:-}" ] && [ ! -e "${given:-conf/${ZOOCFG:-zoo.cfg}}" ]; then
    conf=$here/../conf
    read_environment "$@"
  fi
fi

exec "${NODE:-node}" "$here/vivarium.js" server "$@"
