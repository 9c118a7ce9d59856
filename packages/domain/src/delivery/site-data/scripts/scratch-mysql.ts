import { bash } from './bash.ts';
import { dumpParts, mysqlClient } from './mysql.ts';
import type { ScratchScripts } from './scratch.ts';

const path = bash`export PATH=\${BIN:+$BIN:}$PATH:/usr/sbin:/usr/libexec`;

const client = bash`
server=$(command -v mariadbd || echo mysqld)
programs="$server $client"
login=(--no-defaults --protocol=socket "--socket=$dir/db/socket" --user=root --default-character-set=utf8mb4 --max-allowed-packet=1G)
admin() { sql -D "$db" "$@"; }
is_up() { sql -e 'DO 1' 2>/dev/null; }`;

const server = bash`
server_start() {
  local network=(--skip-networking) options=(--no-defaults "--datadir=$dir/db/data" "--tmpdir=$dir/db")
  [ -z "\${port:-}" ] || network=(--bind-address=127.0.0.1 "--port=$port")
  make_server_folder
  # Root has no password, so it must exist only on the private socket.
  echo "DROP USER IF EXISTS root@'127.0.0.1', root@'::1';" | $as_server tee "$dir/db/init.sql" >/dev/null
  (
    cd "$dir/db"
    if [[ $("$server" --version) = *MariaDB* ]]; then
      $as_server "$(command -v mariadb-install-db || echo mysql_install_db)" "\${options[@]}" \
        --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve
    else
      $as_server "$server" "\${options[@]}" --initialize-insecure
    fi
  ) >"$dir/server.log" 2>&1 || fail "The scratch server could not be created: $(head -n 8 "$dir/server.log")"
  launch "$server" "\${options[@]}" "\${network[@]}" "--socket=$dir/db/socket" "--init-file=$dir/db/init.sql" --skip-name-resolve \
    --event-scheduler=OFF --skip-log-bin --skip-symbolic-links "--secure-file-priv=$dir/db" --loose-mysqlx=OFF --max-allowed-packet=1G
}`;

const load = bash`
create_database() { sql -e "CREATE DATABASE $(identifier "$db") CHARACTER SET utf8mb4"; }
# Views and routines need their definers. They are created without the right to log in.
create_definers() {
  sed -nE '/^(CREATE|\/\*!)/s/.* DEFINER=(\`[^\`]+\`@\`[^\`]*\`).*/\1/p' | sort -u | while IFS= read -r account; do
    echo "CREATE USER IF NOT EXISTS $account ACCOUNT LOCK; GRANT ALL ON $(identifier "$db").* TO $account;"
  done | sql
}
load_dump() {
  local ends
  # A dump that is cut off between two statements would load without an error.
  ends=$(unpack "$1" | sed -nE '/^-- (MySQL dump|MariaDB dump|Dump completed)|^\/\*!40111 SET (@OLD_)?SQL_NOTES/p' | tail -n 1)
  [[ $ends =~ completed|SET.SQL_NOTES ]] || fail "$1 is incomplete, or was made with --compact."
  create_database
  unpack "$1" | create_definers
  unpack "$1" | admin >/dev/null
}
load_backup() {
  sql -e "CREATE DATABASE $(identifier "$db") $(cat "$1/options")"
  cat "$1"/*.sql | create_definers
  cat "$1/routines.sql" "$1/database.sql" "$1/triggers.sql" | admin >/dev/null
}
# A new server has no storage engine that links to another server.
isolate() { :; }`;

const loadAll = bash`
load_tables() {
  sql -e "CREATE DATABASE $(identifier "$db") $(cat "$1/options")"
  find "$backup/" -name '*.sql' -exec sed '/^-- Dump completed/q' {} \; | create_definers
  { cat "$1/routines.sql"; tables_of "$1"; } | admin >/dev/null
}
load_views() { { views_of "$1"; cat "$1/triggers.sql"; } | admin >/dev/null; }
load_databases() { each_database load_tables "$1"; each_database load_views "$1"; }`;

export const scratchMysql: ScratchScripts = {
  client: [path, mysqlClient, client].join('\n'),
  server,
  load,
  loadAll: [load, dumpParts, loadAll].join('\n'),
};
