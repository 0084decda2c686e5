#!/bin/sh
# Builds Rotunda into a new folder: the files of the npm package, and the production packages in the versions of the lock
# file. The folder needs only Node, and runs on every machine with the same system and processor.
set -eu
[ $# -eq 1 ] || { echo "Usage: deploy/build.sh NEW_FOLDER" >&2; exit 2; }
umask 022 # the server runs as another user
mkdir "$1"
target=$(cd "$1" && pwd)
cd "$(dirname "$0")/.."

# Not --silent: the `npm ci` of the build would inherit that, and fail without saying why.
NODE_ENV=production npm run --loglevel=error build # in production, without the embedded PostgreSQL
archive=$(npm pack --loglevel=error --ignore-scripts --pack-destination "$target")
cp package-lock.json "$target"

cd "$target"
tar -xzf "$archive" --strip-components=1 --no-same-owner
npm ci --omit=dev --ignore-scripts --prefer-offline --no-audit --no-fund
# Without a lock file, Rotunda knows that it is installed, and never builds or installs anything.
rm "$archive" package-lock.json
chmod -R go+rX .
chmod +x scripts/rotunda.mjs
