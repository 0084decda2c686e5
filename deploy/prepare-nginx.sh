#!/bin/sh
# Raises two limits in the main file of nginx, which a file in conf.d cannot change. Safe to repeat.
#
# Each WebSocket needs two connections, and one worker can get all of them. Debian allows 768 connections and 1,024 open
# files, which is too few for a plenary. These values are enough for two nodes with
# MAX_SOCKETS=2000 and as many HTTP requests.
set -eu
file=${1:-/etc/nginx/nginx.conf}

raise() {
  value=$(sed -nE "s/^[[:space:]]*$1[[:space:]]+([0-9]+);.*/\1/p" "$file")
  [ -n "$value" ] || { echo "$file has no line of its own with $1. Set it to at least $2." >&2; exit 1; }
  [ "$value" -ge "$2" ] || sed -i -E "s/^([[:space:]]*$1[[:space:]]+)[0-9]+;/\1$2;/" "$file"
}

raise worker_connections 16384
grep -qE '^[^#]*worker_rlimit_nofile' "$file" || sed -i '1i worker_rlimit_nofile 0;' "$file"
raise worker_rlimit_nofile 20000
