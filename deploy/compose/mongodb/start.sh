#!/bin/sh
# A replica set with authentication needs a key file that only mongod's user can read, which a mounted file is not.
set -eu
key=$(mktemp)
printf %s "$MONGODB_REPLICA_KEY" >"$key"
exec mongod --replSet perennial --auth --keyFile "$key" --quiet "$@"
