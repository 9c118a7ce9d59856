import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { ToolCall } from '@perennial/domain/delivery/upgrade/agent/tool-call';
import type { RunScript } from '../ports.ts';

const folderOf = (key: string): string => `"$site"/.perennial/backups/${quote(key.replaceAll('/', '_'))}`;

/** Only a file that both runs of the step wrote is put back. */
const putBack = (key: string): string => `cd "$to"
find . -type f -exec sh -ec 'site=$1; shift
  for file; do [ ! -e "$0/$file" ] || cp -p "$0/$file" "$site/$file"; done' ${folderOf(key)} "$site" {} +`;

/** Copies the files that one run of a step wrote in the site's folder, and returns the folder of the copy. */
export const keepBackup = (
  run: RunScript,
  { key, restoreKey, timeoutMs }: ToolCall & { tool: 'keepBackup' },
): Promise<string> =>
  run(
    `site=$(pwd -P)
begun=$(awk -v key=${quote(key)} '$1 == key { print FILENAME }' .perennial/*.begun)
[ -n "$begun" ] || exit 0
to=${folderOf(key)}
if [ ! -d "$to" ]; then
  rm -rf "$to.part"
  find . '(' -name .perennial -o -type d ! -perm -005 ! -exec test -r {} ';' ')' -prune -o \\
    -type f -newer "$begun" ! -newer "\${begun%.begun}.end" -exec sh -ec '
    for file; do mkdir -p "$0/\${file%/*}"; cp -p "$file" "$0/$file"; done' "$to.part" {} +
  [ -d "$to.part" ] || exit 0
  sync -f "$to.part" 2>/dev/null || sync
  mv "$to.part" "$to"
fi
${restoreKey === undefined ? '' : putBack(restoreKey)}
echo "$to"`,
    timeoutMs,
  );
