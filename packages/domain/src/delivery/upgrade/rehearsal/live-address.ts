/** Finds copied files through which a scratch copy would reach the live database, with any account. */
import type { DatabaseEngine } from '../../site-data/rules.ts';
import { bash } from '../../site-data/scripts/bash.ts';

/** Each prints `kind=value` lines: the server's address as the connection has it, and as the server states it. */
export const liveAddress: Record<DatabaseEngine, string> = {
  postgresql: bash`
sql "$db" <<'SQL'
SELECT unnest(ARRAY['usual=5432', 'host=' || :'HOST', 'host=' || host(inet_server_addr()), 'port=' || :'PORT', 'port=' || current_setting('port')]);
SQL
printf 'host=%s\n' /var/run/postgresql /run/postgresql`,
  mysql: bash`
printf '%s\n' usual=3306 "host=\${MYSQL_HOST:-}" "\${login[@]#--}"
sql -e "SELECT concat('host=', @@hostname, char(10), 'port=', @@port, char(10), 'socket=', @@socket)"`,
};

/**
 * Runs in the copy. Its databases have the live names, so a name alone means nothing. Nor does a default address, which
 * libraries are full of, except in a client's option file.
 */
export const refuseLiveAddress = bash`
any() { sed -n "s/^$1=\(.\)/\1/p" "$dir/live-address" | sed 's/[][\\.*^$+?(){}|]/\\&/g' | sort -u | paste -sd '|'; }
sets() { [ "$(grep -avE '^\s*(#|;|//|-- )' "$file" | grep -aciE -- "$1")" != 0 ]; }
if [ -e "$dir/live-address" ]; then
  is="([\"' =:>,]|\s|value=)+" end='([^A-Za-z0-9_.-]|$)'
  hosts="(localhost|127\.0\.0\.1|\[?::1\]?|$(any host))" ports=$(any port) usual=$(any usual) sockets=$(any socket)
  at_port="($hosts[:,]|port$is| -p ?)"
  address="$at_port($ports)$end\${sockets:+|$sockets}"
  unusual=$(tr '|' '\n' <<<"$ports" | sed "/^$usual$/d; /^0$/d" | paste -sd '|')
  host="(host|hostname|server)$is$hosts$end|[@/]$hosts/"
  name="((database|db|db_?name|schema|[\"']name)$is| -d ?|($hosts|$ports)[/:]|(mysql|mariadb|psql) .* )($(any database))$end"
  own_port=$(sed -nE 's/^(PGPORT|MYSQL_TCP_PORT)=//p' "$dir/database")
  skip=(-name '.perennial*' -o -iregex '.*\.\(log\(\..*\)?\|out\|md\|rst\|html\|example\|sample\|dist\)')
  for i in "\${!folders[@]}"; do skip+=(-o -samefile "\${folders[i]}"); done
  found=
  while IFS= read -rd '' file; do
    sets "$address" || { [[ "|$ports|" = *"|$usual|"* ]] && sets "$host" && ! sets "$own_port|PERENNIAL_DB_PORT|PGPORT|MYSQL_TCP_PORT"; } || continue
    if [[ $file = *.cnf ]] || sets "$name\${unusual:+|$at_port($unusual)$end}"; then found+=" $file"; fi
  done < <(find . \( "\${skip[@]}" \) -prune -o -xtype f -print0 | xargs -0r grep -IliZE -- "$address|$host")
  [ -z "$found" ] || fail "These copied files contain the live database's address. Rewrite or delete them in scratch.setup:$found"
fi`;
