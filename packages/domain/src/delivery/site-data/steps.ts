/** The built-in backup, test restore and snapshot, as ordinary steps of a version 2 plan. Signatures bind their text. */
import type { Step } from '../upgrade/plan/rules.ts';
import type { DatabaseEngine, SiteData } from './rules.ts';
import { bash, type EngineScripts, quote } from './scripts/bash.ts';
import * as common from './scripts/common.ts';
import { blockersScript } from './scripts/hold-sessions.ts';
import { mysql } from './scripts/mysql.ts';
import { linkTargets, replaceSingles, resolveCovered } from './scripts/other-files.ts';
import { postgresql } from './scripts/postgresql.ts';

const engines: Record<DatabaseEngine, EngineScripts> = { postgresql, mysql };

const noDatabase: EngineScripts = {
  connect: bash`db_connect() { db=; [ \${#folders[@]} -gt 0 ] || fail 'There is nothing to back up. Set data.engine or data.folders.'; }`,
  save: 'db_save() { :; }',
  load: 'db_discard() { :; }',
  test: '',
  replace: 'db_replace() { :; }',
  prerequisites: '',
};

const engineOf = ({ engine }: SiteData): EngineScripts => (engine ? engines[engine] : noDatabase);

const script = (...parts: string[]): string => parts.join('\n');

const site = (data: SiteData): string =>
  script(
    `engine=${data.engine ?? 'none'}`,
    `folders=(${(data.folders ?? []).map(quote).join(' ')})`,
    common.resolveFolders,
    ...(data.engine ? [common.readUrl] : []),
    engineOf(data).connect,
    'db_connect',
    common.eachDatabase,
    data.engine ? common.listDatabases : 'databases=()',
  );

/** Connects, and sets `databases`, `paths` and `singles` to what a backup in `root` covers. */
export const coveredData = (data: SiteData): string => script(site(data), resolveCovered, linkTargets);

/** Before a rollback, the same step saves whatever state the site is in, under a name that no restore reads. */
const asSafetyCopy = bash`[ -z "\${PERENNIAL_SAFETY_COPY:-}" ] || kind=safety-copy`;

const start = script(
  asSafetyCopy,
  common.preamble,
  common.backupRoot,
  common.upgradeFolder,
  common.removeTree,
  common.checksum,
);

const describe = bash`
describe() {
  printf 'engine=%s\ndatabase=%s\n' "$engine" "$db"
  for i in "\${!databases[@]}"; do ((i == 0)) || echo "db-$i=\${databases[i]}"; done
  for i in "\${!folders[@]}"; do echo "files-$i.tar=\${folders[i]}"; done
}`;

const beginSave = bash`
# First of all: the copy from an earlier attempt must not be mistaken for this one.
mkdir -p "$home"
if [ -e "$home/$kind.latest" ]; then mv "$home/$kind.latest" "$home/$kind.incomplete"; else touch "$home/$kind.incomplete"; fi
sync "$home"`;

const save = bash`
remove_tree "$home"/.partial-*
work=$(mktemp -d "$home/.partial-XXXXXX")
trap 'wait; remove_tree "$work"' EXIT
# Drills find the newest backup by this file.
[ "$kind" = safety-copy ] || date +%s%3N >"$work/started"
printf %s "$singles" >"$work/singles"
for i in "\${!paths[@]}"; do ((i < \${#folders[@]})) || echo "\${paths[i]}"; done >"$work/targets"
{
  db_save "$work"
  for file in "$work"/* "$work"/db-*/*; do
    [[ -f $file && $file != *.tar ]] || continue
    if [[ $file = */database.sql && -e $work/.sum ]]; then sum=$(<"$work/.sum"); else sum=$(checksum <"$file"); fi
    echo "$sum  \${file#"$work"/}"
  done >"$work/.sums"
} &
dumping=$!
# Files are read once the last transaction has begun, so that the files of its rows already exist.
last=$work/db-$((\${#databases[@]} - 1))
while kill -0 "$dumping" && [[ ! -e $work/.begun && ! $(find "\${last%/db-0}/database.dump" -size +64k) ]]; do sleep 0.05; done 2>/dev/null
sums=
for i in "\${!paths[@]}"; do
  sums+="$(save_files "\${paths[i]}" "$work/files-$i.tar")  files-$i.tar"$'\n'
  sync "$work/files-$i.tar"
done
save_list() {
  [ -s "$work/.list" ] || return 0
  tar -cPf "$work/$1" -b 256 --format=posix --sparse --acls --xattrs --null --no-unquote -T "$work/.list" || [[ $? = 1 && $kind != snapshot ]]
  sums+="$(checksum <"$work/$1")  $1"$'\n'
}
link_targets >"$work/.list"
save_list linked.tar
while IFS= read -r file; do [[ ! -e $file && ! -L $file ]] || printf '%s\0' "$file"; done <"$work/singles" >"$work/.list"
save_list singles.tar
wait "$dumping"
rm -f "$work"/.{list,begun,queries,sum}
printf %s "$sums" >>"$work/.sums"
mv "$work/.sums" "$work/SHA256SUMS"
describe >"$work/contents"
(cd "$work" && sha256sum contents >>SHA256SUMS)
find "$work" -exec sync {} +
name=$kind-$PERENNIAL_ATTEMPT
for ((n = 2; ; n++)); do
  [ -e "$home/$name" ] || break
  name=$kind-$PERENNIAL_ATTEMPT.$n
done
mv -T "$work" "$home/$name"
echo "$name" >"$home/$kind.incomplete"
sync "$home/$kind.incomplete"
mv "$home/$kind.incomplete" "$home/$kind.latest"
sync "$home"
echo "backup=$home/$name"`;

const skipIncomplete = bash`
if [ -e "$home/snapshot.incomplete" ]; then
  echo 'The snapshot was not completed, so no later step has run. There is nothing to restore.'
  exit 0
fi`;

const open = bash`
[ -s "$home/$kind.latest" ] || fail "There is no complete $kind in $home. Nothing was restored."
backup=$home/$(cat "$home/$kind.latest")
verify "$backup"
[ "$(describe)" = "$(cat "$backup/contents")" ] || fail "$backup is of another database or other folders. Nothing was restored."
while IFS= read -r target; do
  [ "$(realpath -m "$target")" = "$target" ] || fail "$target now leads to another folder. Nothing was restored."
  add_folder "$target"
done <"$backup/targets"`;

const testRestore = bash`
work=$home/.partial-test
trap 'wait; remove_tree "$work"; db_discard' EXIT
remove_tree "$work"
mkdir "$work"
for archive in "$backup"/*.tar; do
  [ -e "$archive" ] || continue
  mkdir "$work/files"
  # Outside the data folders, files may belong to others.
  [[ \${archive##*/} = files-* ]] && owner=--same-owner || owner=--no-same-owner
  log=$(extract "$archive" "$work/files" "$owner" 2>&1) || fail "$log"
  log=$(tar -df "$archive" -C "$work/files" 2>&1) || [ $? = 1 ] || fail "$log"
  log=$(sed -E '/: (Uid|Gid|Mode|Mod time) differs$|^tar: Removing leading/d' <<<"$log")
  [ -z "$log" ] || fail "The test restore differs from $archive: \${log:0:1000}"
  remove_tree "$work/files"
done &
each_database db_test "$backup"
wait $!
echo "backup=$backup"`;

const restore = bash`
discard_files() { for i in "\${!paths[@]}"; do remove_tree "\${paths[i]}/.perennial-restore"; done; }
trap 'wait; discard_files; db_discard' EXIT
discard_files
for i in "\${!paths[@]}"; do
  (umask 022 && mkdir -p "\${paths[i]}/.perennial-restore")
  extract "$backup/files-$i.tar" "\${paths[i]}/.perennial-restore"
done &
staging=$!
each_database db_stage "$backup"
wait "$staging"
each_changed_file check_file
clear_sessions() { db_blockers "$db"; }
each_database clear_sessions
keeps_counters=\${PERENNIAL_KEEP_COUNTERS:-}
# The live data changes only from here on. After an interruption, run this step again.
db_replace "$backup"
for i in "\${!paths[@]}"; do replace_files "$backup/files-$i.tar" "\${paths[i]}"; done
trap - EXIT
each_changed_file replace_file
# Others may use those places too, so only missing files are put back.
[ ! -e "$backup/linked.tar" ] || extract "$backup/linked.tar" / -P --skip-old-files
echo "backup=$backup"`;

const timeoutMs = 4 * 3_600_000;

export type BuiltInSteps = { backup: Step; restoreCheck: Step; snapshot: Step };

/** `data` must name an engine or a folder; otherwise the steps fail. */
export const builtInSteps = (data: SiteData): BuiltInSteps => {
  const engine = engineOf(data);
  const saving = script(
    beginSave,
    coveredData(data),
    describe,
    engine.save,
    common.saveFiles,

    save,
  );
  const loading = script(site(data), describe, common.verify, common.extractFiles, engine.load, open);
  return {
    backup: {
      id: 'backup',
      title: { zh: '备份数据', en: 'Back up the data' },
      run: script('kind=backup', start, saving),
      timeoutMs,
    },
    restoreCheck: {
      id: 'restore-check',
      title: { zh: '验证备份可恢复', en: 'Test the restore' },
      run: script('kind=backup', start, loading, common.compareRows, engine.test, testRestore),
      timeoutMs,
    },
    snapshot: {
      id: 'snapshot',
      title: { zh: '创建数据快照', en: 'Take a snapshot' },
      run: script('kind=snapshot', start, saving),
      undo: script(
        'kind=snapshot',
        start,
        skipIncomplete,
        loading,
        engine.replace,
        data.engine ? blockersScript[data.engine] : '',
        common.replaceFiles,
        replaceSingles,
        restore,
      ),
      timeoutMs,
    },
  };
};

const tools = bash`
problems=0
problem() { echo "$*" >&2; problems=1; }
need() { for tool; do command -v "$tool" >/dev/null || fail "$tool is not installed, or not in PATH."; done; }
need tar sha256sum realpath find xargs sort sed awk grep du df sync
too_old() { problem "Built-in backups need $1 or newer, but this machine has: $("$2" --version 2>&1 | sed -n 1p)"; }
((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 402)) || too_old 'bash 4.2' bash
[[ $(tar --help 2>&1) = *--xattrs* ]] || too_old 'GNU tar 1.27' tar
[[ $(sync --help 2>&1) = *--file-system* ]] || too_old 'GNU coreutils 8.24' sync
[ "$problems" = 0 ] || exit 1`;

const prerequisites = bash`
declare -i db_kb=0
each_database db_prerequisites
while IFS= read -r file; do
  [ -e "$file" ] || continue
  [ -r "$file" ] || problem "$(id -un) cannot read $file. Grant access, or list it in exclude.files."
  [[ -O $file || $EUID = 0 ]] || echo "WARNING: $file belongs to another user. If the upgrade changes it, $(id -un) cannot restore it."
done <<<"$singles"
require_space() { # folder kB purpose
  local free
  free=$(df -k --output=avail "$1" | tail -n 1)
  ((free >= $2)) || problem "$1 has $((free / 1024)) MB free, but needs $(($2 / 1024 + 1)) MB for $3."
}
foreign_group=()
for group in $(id -G); do foreign_group+=(! -gid "$group"); done
files_kb=0
for i in "\${!paths[@]}"; do
  path=\${paths[i]}
  [ -d "$path" ] || [ "$kind" != safety-copy ] || continue
  [ -d "$path" ] || { problem "The data folder $path does not exist."; continue; }
  [ -w "$path" ] || problem "$(id -un) cannot write to the data folder $path."
  if [ "$EUID" != 0 ]; then
    found=$(find "$path" -ignore_readdir_race -name lost+found -prune -o \
      \( ! -uid "$EUID" -o "\${foreign_group[@]}" -o ! -type l ! -readable \) -print -quit)
    [ -z "$found" ] || problem "$(id -un) cannot read $found or restore its owner. Run the steps as the owner of the files."
  fi
  # du fails if a user deletes a file meanwhile, but still prints the total.
  kb=$({ du -sk --exclude=lost+found "$path" || true; } | cut -f1)
  require_space "$path" "$kb" 'a restore'
  files_kb=$((files_kb + kb))
done
linked_kb=$({ link_targets | du -skc --files0-from=- || true; } | tail -n 1 | cut -f1)
unreadable=$(link_targets 2>/dev/null | xargs -0 -r -I {} find {} ! -type l ! -readable -print -quit)
[ -z "$unreadable" ] || problem "$(id -un) cannot read $unreadable, which a link in a data folder leads to."
files_kb=$((files_kb + linked_kb))
parent=$root
until [ -e "$parent" ]; do parent=$(dirname "$parent"); done
[ -d "$parent" ] && [ -w "$parent" ] || problem "$(id -un) cannot write to $parent. Set BACKUP_FOLDER to a writable folder."
if [ "$kind" = safety-copy ]; then
  require_space "$parent" $((db_kb + 2 * files_kb)) 'the safety copy and a restore'
else
  require_space "$parent" $((3 * db_kb + 4 * files_kb)) 'the backup, the snapshot, the safety copy and a restore'
fi
[ "$problems" = 0 ] || exit 1
[ "$engine" = none ] || echo "Not checked: the database server needs $((db_kb / 1024 + 1)) MB free for a test restore."
echo "Backups can be written to $root."`;

/** A bash script that changes nothing. It prints what the built-in steps lack at a site, and then fails. */
export const builtInPrerequisites = (data: SiteData): string =>
  script(
    'kind=backup',
    asSafetyCopy,
    common.preamble,
    tools,
    common.backupRoot,
    coveredData(data),
    engineOf(data).prerequisites,

    prerequisites,
  );
