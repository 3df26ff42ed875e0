#!/bin/sh
# The shell of Apache ZooKeeper, run by Vivarium.
# Scripts that call zkCli.sh without -server expect localhost.
unset VIVARIUM_CONNECT VIVARIUM_CONNECT_CONFIG VIVARIUM_URL VIVARIUM_ENSEMBLE
script=$(readlink -f -- "$0")
exec "${NODE:-node}" "$(dirname -- "$script")/vivarium.js" cli "$@"
