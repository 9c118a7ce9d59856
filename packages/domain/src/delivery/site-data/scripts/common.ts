/** Shell functions that do not depend on the database engine. */
import { bash } from './bash.ts';

export const preamble = bash`
set -euo pipefail
umask 077
export LC_ALL=C
unset TAR_OPTIONS CDPATH
fail() { echo "$*" >&2; exit 1; }`;

export const removeTree = bash`
remove_tree() { rm -rf -- "$@" 2>/dev/null || { chmod -Rf u+rwX -- "$@" || true; rm -rf -- "$@"; }; }`;

export const backupRoot = bash`
root=$(realpath -m -- "\${BACKUP_FOLDER:-perennial-backups}")`;

export const upgradeFolder = bash`
home=$root/$PERENNIAL_SITE/$PERENNIAL_UPGRADE`;

/** The engine defines `url_part NAME VALUE`. Only built-in commands see the password. */
export const readUrl = bash`
url=\${BACKUP_DATABASE_URL:-\${DATABASE_URL:-}}
read_url() {
  local pattern='^[a-z0-9+]+://(([^:/?]*)(:([^/?]*))?@)?(\[([^]]*)\]|([^:/?]*))(:([0-9]+))?(/([^?]*))?(\?(.*))?$'
  local part pair pairs value
  [[ $url =~ $pattern ]] || fail 'DATABASE_URL is not a valid URL. Percent-encode special characters in the password.'
  part=("\${BASH_REMATCH[@]}")
  IFS='&' read -ra pairs < <(echo "\${part[13]}&")
  for pair in "user=\${part[2]}" "password=\${part[4]}" "host=\${part[6]}\${part[7]}" "port=\${part[9]}" \
    "dbname=\${part[11]}" "\${pairs[@]//+/ }"; do
    printf -v value %b "$(printf %s "\${pair#*=}" | sed -E 's/\\/\\\\/g; s/%([0-9A-Fa-f]{2})/\\x\1/g')"
    [ -z "$value" ] || url_part "\${pair%%=*}" "$value"
  done
}
# The database that test restores use. Names have at most 63 bytes.
name_spare() {
  spare=\${db}_perennial
  [ \${#spare} -le 59 ] || spare=perennial_$(printf %s "$db" | sha256sum | cut -c1-16)
}`;

/** OpenSSL uses the processor's SHA instructions, which most builds of sha256sum do not. */
export const checksum = bash`
checksum() { if command -v openssl >/dev/null; then openssl dgst -sha256 -r; else sha256sum; fi | cut -c1-64; }`;

export const verify = bash`
verify() { # backup
  local sum name
  [ -s "$1/SHA256SUMS" ] && [[ $(tail -n 1 "$1/SHA256SUMS") = *'  contents' ]] ||
    fail "The backup $1 is missing or incomplete. Nothing was restored."
  while read -r sum name; do
    [ "$(checksum <"$1/$name")" = "$sum" ] || fail "$1/$name is damaged: its checksum differs. Nothing was restored."
  done <"$1/SHA256SUMS"
}`;

/** Sets `paths` to the real paths of `folders`. A restore empties them, so they must hold nothing else. */
export const resolveFolders = bash`
paths=()
add_folder() {
  path=$(realpath -m -- "$1")
  [[ $(pwd -P)/ != "\${path%/}"/* ]] || fail "The data folder $path contains the site's folder. List its subfolders instead."
  [[ $root/ != "$path"/* ]] || fail "The data folder $path contains the backups. Set BACKUP_FOLDER to another place."
  for j in "\${!paths[@]}"; do
    [[ $path/ != "\${paths[j]}"/* && \${paths[j]}/ != "$path"/* ]] || fail "The data folders $path and \${paths[j]} overlap."
  done
  while read -r _ mount _; do
    printf -v mount %b "\${mount//\\/\\0}"
    [[ $mount != "$path"/* ]] || fail "$mount is a mount point inside the data folder $path. List the subfolders instead."
  done </proc/mounts
  paths+=("$path")
}
for i in "\${!folders[@]}"; do add_folder "\${folders[i]}"; done`;

export const saveFiles = bash`
save_files() { # folder archive
  if [ ! -e "$1" ] && [ "$kind" = safety-copy ]; then
    echo "WARNING: The data folder $1 does not exist." >&2
    tar -cf - -b 256 -T /dev/null | tee "$2" | checksum
    return
  fi
  [ -d "$1" ] || fail "The data folder $1 does not exist."
  # Exit code 1 means that files changed meanwhile, which is normal while users are online.
  { tar -C "$1" -cf - -b 256 --format=posix --sparse --acls --xattrs --anchored \
    --exclude=./.perennial-restore --exclude=./lost+found . || [[ $? = 1 && $kind != snapshot ]]; } | tee "$2" | checksum
}`;

export const extractFiles = bash`
extract() { tar -xf "$1" -C "$2" -b 256 --same-owner --same-permissions --acls --xattrs "\${@:3}"; }`;

/** The folder itself stays, because it may be a mount point or be mounted in a container. */
export const replaceFiles = bash`
replace_files() ( # archive folder
  cd "$2"
  chmod u+w . .perennial-restore
  shopt -s dotglob nullglob
  find . -mindepth 1 -maxdepth 1 ! -type d -delete
  for entry in *; do
    case $entry in .perennial-restore | lost+found) ;; *) remove_tree "$entry" ;; esac
  done
  # A read-only folder cannot be moved.
  for entry in .perennial-restore/*; do
    [ -d "$entry" ] && [ ! -L "$entry" ] && [ ! -w "$entry" ] || continue
    chmod u+w "$entry"
    mv "$entry" .
    chmod u-w "./\${entry#*/}"
  done
  find .perennial-restore -mindepth 1 -maxdepth 1 -exec mv -t . {} +
  rmdir .perennial-restore
  extract "$1" . --no-recursion --occurrence=1 ./
  sync -f .
)`;

/**
 * `each_database FUNCTION [BACKUP]` calls a function with `db` set to each of `databases`, and that database's folder.
 * The site's own is at the top of a backup, where the drill scripts that customers have signed read it.
 */
export const eachDatabase = bash`
each_database() {
  local db nth part
  for nth in "\${!databases[@]}"; do db=\${databases[nth]} part=/db-$nth; "$1" "\${2:-}\${part%/db-0}"; done
}`;

export const listDatabases = bash`
mapfile -t databases <<<"\${PERENNIAL_DATABASES:-$db}"
[ "\${databases[0],,}" = "\${db,,}" ] || fail "The connection reaches $db, but the site's database is \${databases[0]}. Run the site test."
check_name() {
  local spare
  name_spare
  ! grep -qxF -e "$spare" -e "\${spare}_old" <<<"\${PERENNIAL_DATABASES:-}" || fail "Restores use the name $spare. Exclude that database."
}
each_database check_name
is_gone() { [ "$kind" = safety-copy ] && ! db_exists && echo "WARNING: Database $db does not exist."; }`;

/** `digest` reads tables (lines that begin with T) and their rows (R), and prints a checksum for each, whatever the rows' order. */
export const compareRows = bash`
digest() {
  TMPDIR=$work awk -v sum='bash -o pipefail -c "sort -S 64M | sha256sum"' '
    function end() { if (!rows) print "empty"; else if (close(sum)) exit 1; rows = 0 }
    /^T/ { if (NR > 1) end(); printf "%s\t", substr($0, 2); fflush(); next }
    { rows = 1; print | sum }
    END { if (NR) end() }'
}
differing() { sort "$1" "$2" | uniq -u | sed -E 's/( \(| ?\t).*//' | sort -u; }
some_of() { sed -n '1,20p; 21s/.*/.../p' <<<"$1" | paste -sd ' '; }
require_equal() {
  local tables
  tables=$(differing "$work"/{saved,restored})
  [ -z "$tables" ] || fail "The test restore of $db differs from its backup in these tables: $(some_of "$tables")"
  echo "The test restore of $db equals its backup in all $(wc -l <"$work/saved") tables."
}`;

/**
 * Compares a test restore with the live database. Needs the backup's checksums in `$work/saved`, and the engine's
 * `byte_sums DATABASE` and `dump_again DATABASE`, which prints the checksums of a new dump.
 * A table has lost bytes if it differs from its copy, although its dump is the same as before and nobody is writing to it.
 */
export const requireSource = bash`
require_source() {
  local unequal lost
  byte_sums "$db" >"$work/source"
  byte_sums "$spare" >"$work/copy"
  unequal=$(differing "$work"/{source,copy})
  [ -n "$unequal" ] || { echo "It also holds the same bytes as $db."; return; }
  dump_again "$db" >"$work/live"
  lost=$(comm -23 <(echo "$unequal") <(differing "$work"/{saved,live}))
  if [ -n "$lost" ]; then
    byte_sums "$db" >"$work/later"
    lost=$(comm -23 <(echo "$lost") <(differing "$work"/{source,later}))
  fi
  [ -z "$lost" ] || fail "The backup of $db does not hold the bytes of these tables: $(some_of "$lost")"
  echo "It also holds the same bytes as $db, except in tables that were written since the backup: $(some_of "$unequal")"
}`;
