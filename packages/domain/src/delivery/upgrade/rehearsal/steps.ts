/** The steps that make and remove a scratch copy. They run at the live site, which they only read. */

import type { SiteData } from '../../site-data/rules.ts';
import { bash, quote } from '../../site-data/scripts/bash.ts';
import { checksum, eachDatabase, extractFiles, preamble, verify } from '../../site-data/scripts/common.ts';
import { removeScratch, savedDatabases, scratchBase } from '../../site-data/scripts/scratch.ts';
import { scratchMysql } from '../../site-data/scripts/scratch-mysql.ts';
import { scratchPostgresql } from '../../site-data/scripts/scratch-postgresql.ts';
import { builtInSteps, coveredData } from '../../site-data/steps.ts';
import type { Step } from '../plan/rules.ts';
import { liveAddress, refuseLiveAddress } from './live-address.ts';
import { createNetwork, enterNetwork, networkVariables } from './network.ts';
import type { ScratchSettings } from './schema.ts';

const locate = bash`
LIMIT=86400
live=$(pwd -P)
link=$live/.perennial/scratch-$PERENNIAL_UPGRADE
dir=$(readlink "$link" || true)
[[ -z $dir || $dir = /*/perennial-scratch-?????? ]] || fail "$link does not lead to a scratch copy."`;

const removeCopy = bash`
remove_copy() {
  # A daemon may have left the folder, but it keeps its environment.
  for pid in $(grep -lszxF "PERENNIAL_SCRATCH=$dir/site" /proc/[0-9]*/environ | cut -d/ -f3); do kill -KILL "$pid" 2>/dev/null || true; done
  remove
}
[ -z "$dir" ] || remove_copy || fail "The scratch copy $dir could not be removed."
rm -f "$link"`;

const reserve = bash`
parent=$(realpath -e "\${SCRATCH_FOLDER:-/var/tmp}")
[[ $parent =~ ^[A-Za-z0-9/._-]{1,60}$ && $parent/ != "$live"/* ]] ||
  fail "Set SCRATCH_FOLDER to a path of at most 60 plain characters, outside the site's folder."
dir=$(mktemp -d "$parent/perennial-scratch-XXXXXX")
ln -s "$dir" "$link"
# The watchdog removes the copy after LIMIT seconds, even if the worker never returns.
(cd / && exec env -i PATH="$PATH" dir="$dir" setsid bash -c "$(declare -f inside remove remove_copy)
  while [ -d $dir ]; do ((SECONDS < $LIMIT)) || remove_copy; sleep 2; done" &) </dev/null >/dev/null 2>&1`;

const intoCopy = bash`
[ -d "$dir" ] || fail 'The scratch copy is gone. Skip this site and retry the upgrade.'
BACKUP_FOLDER=$dir/source`;

/** Connecting has just read the live password, if there is one. */
const copyApplication = bash`
discard "$dir/application"
mkdir "$dir/application"
printf '%s\n' "\${PGPASSWORD:-\${MYSQL_PWD:-}}" >"$dir/live-password"
links | while IFS= read -rd '' file; do
  if target=$(realpath -qe "$file"); then printf '%s\0%s\0' "\${file#"$live"/}" "$target"; fi
done >"$dir/links"
for i in "\${!folders[@]}"; do printf '%s\0%s\0' "\${paths[i]}" "$dir/site/\${folders[i]}"; done >"$dir/moves"
while IFS= read -r target; do printf '%s\0%s\0' "$target" "$linked$target"; done <"$backup/targets" >>"$dir/moves"
printf '%s\0%s\0' "$live" "$dir/site" "$PWD" "$dir/site" >>"$dir/moves"
# With a copied PID file, "stop" would end the live application.
options=(--exclude='*.pid' --exclude=pid --anchored --no-wildcards --exclude=.perennial)
for i in "\${!folders[@]}"; do options+=("--exclude=\${folders[i]}"); done
for i in "\${!copied[@]}"; do
  [ -e "\${copied[i]}" ] || { echo "WARNING: this site has no \${copied[i]} to copy."; continue; }
  { tar -cf - "\${options[@]}" -- "\${copied[i]}" || [ $? = 1 ]; } | tar -xpf - -C "$dir/application"
done`;

const enter = bash`
[ -d "$dir/backup" ] || fail 'The scratch copy is gone. Skip this site and retry the upgrade.'
copy=$dir/site
backup=$dir/backup
linked=$copy/.perennial-linked
rm -f "$dir/ready"
# An earlier attempt at this step may have left its part.
discard() { (dir=$1 && remove) || fail "$1 could not be removed."; }`;

const credentials = bash`
discard "$dir/db"
db=$(sed -n 's/^database=//p' "$backup/contents")
password=$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')
encode() {
  local i
  for ((i = 0; i < \${#1}; i++)); do
    case \${1:i:1} in [A-Za-z0-9_.-]) printf %s "\${1:i:1}" ;; *) printf %%%02X "$(($(printf %d "'\${1:i:1}") & 255))" ;; esac
  done
}`;

const preferMysqld = bash`
[[ $(head -n 8 "$backup/database.sql") = *MariaDB* || ! $(type -P mysqld) ]] || server=mysqld`;

const engines = {
  postgresql: {
    ...scratchPostgresql,
    select: bash`
major=$(pg_restore -l "$backup/database.dump" | sed -nE 's/^;.*Dumped from database version: ([0-9]+).*/\1/p')
BIN=
for folder in "/usr/lib/postgresql/$major/bin" "/usr/pgsql-$major/bin"; do [ ! -x "$folder/initdb" ] || BIN=$folder; done`,
    account: bash`
[[ $(postgres -V) = *") $major."* ]] || echo "WARNING: the site runs PostgreSQL $major, but its copy runs $(postgres -V)."
user=$(echo 'SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database()' | admin)
echo "ALTER ROLE :\"user\" LOGIN SUPERUSER PASSWORD '$password'; ANALYZE" | admin -v user="$user"
variables=(PGHOST=127.0.0.1 "PGPORT=$port" "PGUSER=$user" "PGPASSWORD=$password" "PGDATABASE=$db")`,
  },
  mysql: {
    ...scratchMysql,
    select: 'BIN=',
    client: `${scratchMysql.client}\n${preferMysqld}`,
    account: bash`
user=rehearsal
echo "CREATE USER $user@'127.0.0.1' IDENTIFIED BY '$password'; GRANT ALL ON *.* TO $user@'127.0.0.1'" | sql
printf '[client]\nprotocol=tcp\nhost=127.0.0.1\nport=%s\nuser=%s\npassword=%s\n' "$port" "$user" "$password" >"$dir/.my.cnf"
variables=(MYSQL_HOST=127.0.0.1 "MYSQL_TCP_PORT=$port" "MYSQL_USER=$user" "MYSQL_PWD=$password" "MYSQL_DATABASE=$db")`,
  },
};

const load = bash`
for program in $programs; do command -v "$program" >/dev/null || fail "A scratch copy needs $program on the site's machine."; done
verify "$backup"
server_start
load_databases "$backup"
each_database isolate`;

const saveCredentials = bash`
variables+=(PERENNIAL_DB_{HOST=127.0.0.1,"PORT=$port","USER=$user","PASSWORD=$password","NAME=$db"})
printf '%s\n' "\${variables[@]}" "PATH=$PATH" "DATABASE_URL=$engine://$(encode "$user"):$password@127.0.0.1:$port/$(encode "$db")" >"$dir/database"
echo "The scratch database listens on 127.0.0.1:$port."`;

const assemble = bash`
discard "$copy"
cp -a --reflink=auto "$dir/application" "$copy"
cd "$copy"
require_own_folders() {
  for i in "\${!folders[@]}"; do
    [[ $(realpath -m -- "\${folders[i]}") = "$copy"/* ]] || fail "The data folder \${folders[i]} leads out of the scratch copy."
  done
}
# Links and text files that name the live folders are pointed at the copy.
relink() {
  while IFS= read -rd '' from && IFS= read -rd '' to; do
    find . -type l -lname '/*' -printf '%p\0%l\0' | while IFS= read -rd '' file && IFS= read -rd '' target; do
      [[ $target/ != "$from"/* ]] || ln -sfn "$to\${target#"$from"}" "$file"
    done
  done <"$dir/moves"
}
relink
while IFS= read -rd '' from && IFS= read -rd '' to; do
  pattern=$(printf %s "$from" | sed 's/[][\\.*^$+?(){}|#]/\\&/g')
  to=$(printf %s "$to" | sed 's/[\\&#]/\\&/g')
  { grep -rIlZF -- "$from" . || [ $? = 1 ]; } | xargs -0r sed -i -E "s#(^|[^A-Za-z0-9_.-])$pattern($|[^A-Za-z0-9_.-])#\\1$to\\2#g"
done <"$dir/moves"
require_own_folders
for i in "\${!folders[@]}"; do
  mkdir -p -- "\${folders[i]}"
  extract "$backup/files-$i.tar" "\${folders[i]}"
done
# The copy gets its own files behind the data folders' links.
mkdir "$linked"
i=\${#folders[@]}
while IFS= read -r target; do
  mkdir -p "$linked$target"
  extract "$backup/files-$((i++)).tar" "$linked$target"
done <"$backup/targets"
unpack_linked() { log=$(extract "$backup/$1" "$linked" --no-same-owner "\${@:2}" 2>&1) || fail "$log"; }
[ ! -e "$backup/linked.tar" ] || unpack_linked linked.tar
while IFS= read -rd '' file && IFS= read -rd '' target; do
  ! grep -qxF "$target" "$backup/singles" || unpack_linked singles.tar "$target"
  [[ -L $file && -e $linked$target && $(realpath -- "\${file%/*}") = "$copy"/* ]] || continue
  ln -sfn -- "$linked$target" "$file"
done <"$dir/links"
relink`;

const setUpCopy = bash`
{
  printf '%s\n' "PATH=$PATH" "HOME=$dir" "PERENNIAL_SCRATCH=$copy" "PORT=$application_port" ${networkVariables}
  [ ! -e "$dir/database" ] || cat "$dir/database"
} >"$dir/variables"
# Runs a script with the copy's variables, and none of the live site's but the kept ones.
in_copy() (
  umask "$mask"
  unset "\${!PERENNIAL_DB_@}"
  for name in $(compgen -e); do [[ $name = PERENNIAL_* || " LANG TZ $kept " = *" $name "* ]] || export -n "$name"; done
  while IFS= read -r line; do export "$line"; done <"$dir/variables"
  exec bash -eo pipefail -c "$1"
)
in_copy "$setup"
require_own_folders
secret=$(sed 's/[][\\.*^$+?(){}|]/\\&/g' "$dir/live-password")
if [ -n "$secret" ]; then
  found=$(printf '%s\n' ":$secret@" "(pass|pwd)[a-z]*[^a-z0-9]*[=:>,][^a-z0-9]*$secret([^a-z0-9]|$)" | grep -rIliE -f - . || [ $? = 1 ])
  [ -z "$found" ] || fail "These copied files contain the live database's password. Rewrite them in scratch.setup: $found"
fi
find . -type l -writable -print0 | while IFS= read -rd '' file; do
  for i in "\${!shared[@]}"; do [[ $file != ./\${shared[i]} ]] || continue 2; done
  target=$(realpath -- "$file")
  [[ $target/ = "$copy"/* || $target = /usr/* || $target = /dev/* || (-f $target && -x $target) ]] ||
    fail "The link $file leads out of the scratch copy, to the writable $target. Replace it in scratch.setup, or list it in scratch.share."
done`;

const startCopy = bash`
in_copy "$start"
{ cat "$dir/variables"; echo "PERENNIAL_KEPT=$kept"; } >"$dir/ready.new"
mv "$dir/ready.new" "$dir/ready"
echo "The scratch copy is running in $copy."`;

const list = (name: string, words: readonly string[]): string => `${name}=(${words.map(quote).join(' ')})`;
const script = (...parts: string[]): string =>
  ['mask=$(umask)', preamble, locate, removeScratch, ...parts].join('\n');

const noteAddress = ({ engine }: SiteData): string[] =>
  engine
    ? ['{', liveAddress[engine], bash`printf 'database=%s\n' "\${databases[@]}"`, '} >"$dir/live-address"']
    : [];

const databaseSteps = ({ engine }: SiteData, timeoutMs: number): Step[] => {
  if (!engine) return [];
  const parts = engines[engine];
  const functions = [
    checksum,
    verify,
    scratchBase,
    parts.select,
    parts.client,
    parts.server,
    parts.loadAll,
    eachDatabase,
    savedDatabases,
  ];
  return [
    {
      id: 'scratch-database',
      title: { zh: '恢复到临时数据库', en: 'Restore the scratch database' },
      run: script(
        enterNetwork,
        `engine=${engine}`,
        enter,
        credentials,
        ...functions,
        load,
        parts.account,
        saveCredentials,
      ),
      timeoutMs,
    },
  ];
};

/** `start` starts the application. The first step's `undo` removes the copy. */
export const scratchSteps = (
  data: SiteData,
  { copy, setup = '', keep = [], share = [] }: ScratchSettings,
  start: string,
): Step[] => {
  const { run: backUp, timeoutMs } = builtInSteps(data).backup;
  const settings = [
    list('folders', data.folders ?? []),
    list('shared', share),
    `kept=${quote(keep.join(' '))}`,
    `setup=${quote(setup)}`,
    `start=${quote(start)}`,
  ];
  return [
    {
      id: 'scratch-reserve',
      title: { zh: '创建临时副本目录', en: 'Create the folder of the scratch copy' },
      run: script(removeCopy, reserve, createNetwork),
      undo: script(removeCopy),
      timeoutMs,
    },
    {
      id: 'scratch-backup',
      title: { zh: '为临时副本备份站点', en: 'Back up the site for its scratch copy' },
      run: [preamble, locate, intoCopy, backUp, 'ln -sfn "$home/$name" "$dir/backup"'].join('\n'),
      timeoutMs,
    },
    {
      id: 'scratch-application',
      title: { zh: '复制应用程序', en: 'Copy the application' },
      run: script(
        enter,
        'kind=backup root=$dir/source',
        coveredData(data),
        ...noteAddress(data),
        list('copied', copy),
        copyApplication,
      ),
      timeoutMs,
    },
    ...databaseSteps(data, timeoutMs),
    {
      id: 'scratch-start',
      title: { zh: '配置并启动临时副本', en: 'Set up and start the scratch copy' },
      run: script(
        enterNetwork,
        ...settings,
        enter,
        extractFiles,
        assemble,
        setUpCopy,
        refuseLiveAddress,
        startCopy,
      ),
      timeoutMs,
    },
  ];
};
