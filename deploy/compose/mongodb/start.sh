#!/bin/sh
set -eu

# Each collection and index is a file, and a restore doubles them. mongod aborts when it cannot open one.
files=$(ulimit -Hn)
if [ "$files" = unlimited ] || [ "$files" -gt 64000 ]; then files=64000; fi
if [ "$files" -lt 4096 ]; then
  echo "MongoDB may open only $files files. Set ulimits.nofile to 64000 for its container." >&2
  exit 2
fi
ulimit -Sn "$files"

# A replica set with authentication needs a key file that only mongod's user can read, which a mounted file is not.
key=$(mktemp)
printf %s "$MONGODB_REPLICA_KEY" >"$key"
# A backup reads one snapshot, and Perennial's account may not extend the default window of five minutes.
exec mongod --replSet perennial --auth --keyFile "$key" --quiet \
  --setParameter "minSnapshotHistoryWindowInSeconds=${MONGODB_SNAPSHOT_WINDOW_S:-3600}" "$@"
