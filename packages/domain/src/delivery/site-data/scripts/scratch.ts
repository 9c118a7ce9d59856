/** A private database server for a drill or a rehearsal. It lives in `$dir/db`, and uses none of production's configuration. */
import { bash } from './bash.ts';

/** Each part defines the named shell functions. They read `dir`, `db`, `LIMIT`, and optionally `BIN` and `port`. */
export type ScratchScripts = {
  /** `admin`, which runs standard input in `db`, `is_up`, and the list `programs`. */
  client: string;
  /** `server_start` */
  server: string;
  /** `load_dump FILE`, `load_backup FOLDER` for a built-in backup, and `isolate`. */
  load: string;
  /** The same, and `load_databases FOLDER`, for all of `databases` in a built-in backup. */
  loadAll: string;
};

/** Sets `databases` from the built-in backup in `backup`. */
export const savedDatabases = bash`
mapfile -t databases < <(sed -nE 's/^(database|db-[0-9]+)=//p' "$backup/contents")`;

export const scratchBase = bash`
# Nothing from here on may find the live database.
unset url DATABASE_URL BACKUP_DATABASE_URL "\${!PG@}" "\${!MYSQL@}" "\${!MARIADB@}"
# A database server does not run as root.
as_server=env
[ "$EUID" != 0 ] || as_server="setpriv --reuid nobody --regid $(id -g nobody) --clear-groups"
make_server_folder() {
  mkdir -m 700 "$dir/db"
  [ "$EUID" != 0 ] || { chmod 711 "$dir"; chown nobody "$dir/db"; }
  $as_server test -w "$dir/db" || fail "The user nobody, who runs the scratch server for root, cannot enter $dir."
}
# The timeout ends the server even if nothing else does.
launch() {
  (cd "$dir/db" && exec $as_server setsid timeout -s QUIT "$LIMIT" "$@") </dev/null >"$dir/server.log" 2>&1 9>&- &
  until is_up; do
    kill -0 $! 2>/dev/null || fail "The scratch server did not start: $(tail -n 5 "$dir/server.log")"
    sleep 0.1
  done
}
unpack() {
  case $1 in
    *.gz) gzip -dc "$1" ;; *.zst) zstd -dcq "$1" ;; *.xz) xz -dc "$1" ;; *.bz2) bzip2 -dc "$1" ;; *) cat "$1" ;;
  esac
}`;

/** POSIX sh. Defines `remove`, which ends every process that works in `$dir`, and deletes the folder. */
export const removeScratch = bash`
inside() {
  set -- find /proc -mindepth 2 -maxdepth 2 -name cwd \( -lname "$dir" -o -lname "$dir/*" \)
  # In a container, root may not look at another user's processes.
  { "$@" || true; [ "$(id -u)" != 0 ] || setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups "$@" || true; } 2>/dev/null | cut -d/ -f3
}
remove() {
  for signal in QUIT QUIT QUIT QUIT QUIT KILL KILL KILL KILL KILL; do
    pids=$(inside)
    [ -n "$pids" ] || break
    kill -s $signal $pids 2>/dev/null || true
    sleep 0.3
  done
  [ -z "$(inside)" ] || return 1
  for attempt in 1 2 3 4 5; do
    if rm -rf "$dir" 2>/dev/null; then return; fi
    find "$dir" -type d ! -perm -700 -exec chmod u+rwx {} \; || true
    sleep 0.3
  done
  rm -rf "$dir"
}`;
