#!/usr/bin/env bash
# Encrypts the backup that a command writes to standard output, sends it to another machine, and deletes old backups there.
# backup.env has the settings, and docs/operating/scheduled-backups.md the steps.
set -euo pipefail
fail() { echo "$1" >&2; exit "${2:-1}"; }

[ $# -gt 0 ] || fail "Usage: backup.sh COMMAND …, for example: backup.sh rotunda backup -" 2
[ -n "${BACKUP_PUBLIC_KEYS:-}" ] || fail "Set BACKUP_PUBLIC_KEYS to the file with the public keys of age." 2
# rclone would take any other name for a folder below the current one.
[[ ${BACKUP_TARGET:-} =~ ^(/|[^/]+:) ]] || fail "Set BACKUP_TARGET to REMOTE:FOLDER, or to an absolute path." 2
[[ ${BACKUP_KEEP_DAYS:-} =~ ^[1-9][0-9]{0,3}$ ]] || fail "Set BACKUP_KEEP_DAYS to a number from 1 to 9999." 2

[[ $BACKUP_TARGET == *[:/] ]] || BACKUP_TARGET+=/
file=${BACKUP_TARGET}rotunda-$(date --utc +%Y%m%dT%H%M%SZ).dump.age
draft=$file.incomplete

# A command that writes to a file instead succeeds too, and would replace all backups by empty ones in time.
require_archive() {
  local start=
  read -r -N 5 start || true
  [ "$start" = PGDMP ] || fail "The command wrote no backup to standard output. It must end with: backup -"
  printf %s "$start"
  cat
}

# age also encrypts half a backup without an error, so the file gets its name only after all steps have succeeded.
if ! "$@" | require_archive | age --encrypt --recipients-file "$BACKUP_PUBLIC_KEYS" | rclone rcat "$draft"; then
  rclone deletefile --retries 1 "$draft" 2>/dev/null || true
  fail "The backup has failed. The earlier ones are unchanged."
fi
rclone moveto "$draft" "$file"
echo "The backup is in $file."

rclone delete --min-age "${BACKUP_KEEP_DAYS}d" --max-depth 1 --include 'rotunda-*Z.dump.{age,age.incomplete}' "$BACKUP_TARGET"

if [ -n "${BACKUP_HEARTBEAT_URL:-}" ]; then
  curl --fail --silent --show-error --max-time 30 --retry 3 --output /dev/null "$BACKUP_HEARTBEAT_URL" ||
    fail "The backup is complete, but BACKUP_HEARTBEAT_URL was not reached."
fi
