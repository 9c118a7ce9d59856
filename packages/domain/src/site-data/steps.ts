/** The built-in backup, test restore and snapshot, as ordinary steps of a version 2 plan. Signatures bind their text. */
import type { Step } from '../upgrade/plan/rules.ts';
import type { DatabaseEngine, SiteData } from './rules.ts';
import { bash, type EngineScripts, quote } from './scripts/bash.ts';
import * as common from './scripts/common.ts';
import { mysql } from './scripts/mysql.ts';
import { postgresql } from './scripts/postgresql.ts';

const engines: Record<DatabaseEngine, EngineScripts> = { postgresql, mysql };

const noDatabase: EngineScripts = {
  connect: bash`db_connect() { db=; [ \${#folders[@]} -gt 0 ] || fail 'There is nothing to back up. Set data.engine or data.folders.'; }`,
  save: 'db_save() { :; }',
  load: 'db_test() { :; }\ndb_stage() { :; }\ndb_discard() { :; }',
  replace: 'db_replace() { :; }',
  prerequisites: 'db_prerequisites() { db_kb=0; }',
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
  );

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
{
  db_save "$work"
  for file in "$work"/*; do
    [[ -e $file && $file != *.tar ]] || continue
    sum=$(checksum <"$file")
    echo "$sum  \${file##*/}"
  done >"$work/.sums"
} &
dumping=$!
# Files are read once the dump's transaction has begun, so that the files of its rows already exist.
while kill -0 "$dumping" 2>/dev/null && [ -z "$(find "$work" -name 'database.*' -size +64k)" ]; do sleep 0.05; done
sums=
for i in "\${!paths[@]}"; do
  sums+="$(save_files "\${paths[i]}" "$work/files-$i.tar")  files-$i.tar"$'\n'
  sync "$work/files-$i.tar"
done
link_targets >"$work/.links"
if [ -s "$work/.links" ]; then
  tar -cPf "$work/linked.tar" -b 256 --format=posix --sparse --acls --xattrs --null -T "$work/.links" ||
    [[ $? = 1 && $kind != snapshot ]]
  sums+="$(checksum <"$work/linked.tar")  linked.tar"$'\n'
fi
rm "$work/.links"
wait "$dumping"
printf %s "$sums" >>"$work/.sums"
mv "$work/.sums" "$work/SHA256SUMS"
describe >"$work/contents"
(cd "$work" && sha256sum contents >>SHA256SUMS)
sync "$work"/* "$work"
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
[ "$(describe)" = "$(cat "$backup/contents")" ] || fail "$backup is of another database or other folders. Nothing was restored."`;

const testRestore = bash`
work=$home/.partial-test
trap 'wait; remove_tree "$work"; db_discard' EXIT
for i in "\${!paths[@]}"; do
  remove_tree "$work"
  mkdir -p "$work/files"
  extract "$backup/files-$i.tar" "$work/files"
done &
db_test "$backup"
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
db_stage "$backup"
wait $!
# The live data changes only from here on. After an interruption, run this step again.
db_replace "$backup"
for i in "\${!paths[@]}"; do replace_files "$backup/files-$i.tar" "\${paths[i]}"; done
trap - EXIT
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
    site(data),
    describe,
    engine.save,
    common.saveFiles,
    common.linkTargets,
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
      run: script('kind=backup', start, loading, testRestore),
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
        common.replaceFiles,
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
need tar sha256sum realpath find xargs sort sed du df sync
[[ $(tar --help 2>&1) = *--xattrs* ]] || fail 'Built-in backups need GNU tar 1.27 or newer.'
[[ $(sync --help 2>&1) = *--file-system* ]] || fail 'Built-in backups need GNU coreutils 8.24 or newer.'`;

const prerequisites = bash`
db_prerequisites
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
    site(data),
    engineOf(data).prerequisites,
    common.linkTargets,
    prerequisites,
  );
