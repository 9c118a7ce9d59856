/** A scratch copy runs in a network namespace that has only its own loopback. Two relays lead in, and nothing leads out. */
import { bash } from '../../site-data/scripts/bash.ts';

/**
 * Leaves `ports`, and the script `network`. A shell that sources that script starts again inside the namespace.
 * Every process works in the copy's folder, so it ends when the copy is removed.
 */
export const createNetwork = bash`
PATH=$PATH:/usr/sbin:/sbin
otherwise='Otherwise, rehearse on a staging site or ask for a waiver.'
for program in unshare nsenter ip socat; do
  command -v $program >/dev/null || fail "To keep a scratch copy off the network, install $program on the site's machine. $otherwise"
done
create=(unshare --net) enter='nsenter --net'
[ "$EUID" = 0 ] || { create+=(--map-current-user --keep-caps); enter+=' --user --preserve-credentials'; }
log=$("\${create[@]}" ip link set lo up 2>&1) || fail "To keep a scratch copy off the network, the site's user must be allowed to create a network namespace: $log. $otherwise"
detached() { (cd "$dir" && exec env -i PATH="$PATH" setsid "$@" &) </dev/null >>"$dir/network.log" 2>&1 9>&-; }
await_line() {
  local n
  for ((n = 0; n < 300; n++)); do ! grep -qs "$@" || return 0; sleep 0.1; done
  fail "The network of the scratch copy did not start: $(<"$dir/network.log")"
}
detached "\${create[@]}" sh -c 'ip link set lo up && echo $$ >holder && exec sleep infinity'
await_line . "$dir/holder"
holder=$(<"$dir/holder")
inside=$(readlink "/proc/$holder/ns/net")
enter+=" --target $holder"
printf '%s\n' "if [ \"\$(readlink /proc/self/ns/net)\" != '$inside' ]; then" \
  "[ \"\$(readlink /proc/$holder/ns/net)\" = '$inside' ] || { echo 'The network of the scratch copy is gone.' >&2; exit 1; }" \
  "exec $enter bash -eo pipefail -c \"\$BASH_EXECUTION_STRING\"" fi >"$dir/network"
chmod a+r "$dir/network"
echo "exec $enter socat - TCP:127.0.0.1:\$1,nodelay" >"$dir/relay"
for name in application_port port; do
  while port=$((20000 + RANDOM % 12000)); grep -qs ":$(printf %04X $port) " /proc/net/tcp /proc/net/tcp6; do :; done
  detached socat "TCP-LISTEN:$port,bind=127.0.0.1,fork,nodelay,backlog=128" "EXEC:sh relay $port,nofork"
  await_line ":$(printf %04X $port) 00000000:0000 0A" /proc/net/tcp
  echo "$name=$port" >>"$dir/ports"
done`;

/** Sets `port` for the database, and `application_port`. */
export const enterNetwork = bash`
[ -e "$dir/ports" ] || fail 'The scratch copy is gone. Skip this site and retry the upgrade.'
umask "$mask"
. "$dir/network"
umask 077
. "$dir/ports"`;

/** Takes every later script of the plan into the namespace. Under SSH, a first-level bash would ignore BASH_ENV. */
export const networkVariables = '"BASH_ENV=$dir/network" SHLVL=2';
