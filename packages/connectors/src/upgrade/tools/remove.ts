/** Removes one thing that an upgrade has left at a site. The site builds each path itself, and follows no link. */
import { bash, quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import { backupRoot } from '@perennial/domain/delivery/site-data/scripts/common';
import { type RemoveCall, removeCall } from '@perennial/domain/delivery/upgrade/agent/tool-call';
import { artefactFolder } from '@perennial/domain/delivery/upgrade/target/rules';
import type { RunScript } from '../ports.ts';

const timeoutMs = 5 * 60_000;

const helpers = bash`
fail() { echo "$*" >&2; exit 1; }
refuse_links() { for path; do [ ! -L "$path" ] || fail "$path is a link."; done; }`;

const checkCopy = bash`
home=$root/$site/$upgrade
name=\${location##*/}
# Plans of an earlier release put their safety copies in a subfolder.
[ "$location" != "$home/safety-copy/$name" ] || home=$home/safety-copy
[ "$location" = "$home/$name" ] || fail "The copy is not in $home. Has BACKUP_FOLDER changed?"
refuse_links "$root/$site" "$root/$site/$upgrade" "$home" "$location"
[ -d "$root/$site" ] || fail "$root/$site does not exist. Is its disk mounted?"
if [ -e "$location" ]; then
  grep -qs '  contents$' "$location/SHA256SUMS" || fail 'The folder is not a built-in backup.'
fi
if [ -e "$location/started" ] && [ "\${home##*/}" = "$upgrade" ]; then
  newer=$(find "$root/$site" -mindepth 3 -maxdepth 3 -regex '.*/[^./][^/]*/started' -newer "$location/started")
  [ -n "$newer" ] || fail 'The site has no newer backup.'
fi`;

const removeCopy = bash`
# Renamed first, so that a half-removed copy is never restored.
[ ! -e "$location" ] || mv -T "$location" "$home/.removing-$name"
rm -rf --one-file-system "$home/.removing-$name"
marker=$home/\${name%-*}.latest
if grep -qsxF "$name" "$marker"; then rm "$marker"; fi
[ ! -d "$home" ] || rmdir --ignore-fail-on-non-empty "$home"`;

/** The names of artifacts and listings do not include the site. */
const checkJournal = bash`
refuse_links .perennial .perennial/artefacts .perennial/listings
others=$(find .perennial -maxdepth 1 -name '*.begun' -exec awk -F/ -v site="$site" \
  '/^U-[0-9]+\// && $2 != site && $2 != site "@scratch"' {} +)
[ -z "$others" ] || fail 'Another site uses the same folder.'`;

const scriptsOf = ({ what }: RemoveCall): { check: string[]; remove: string } => {
  switch (what.kind) {
    case 'copy':
      return { check: [`location=${quote(what.location)}`, backupRoot, checkCopy], remove: removeCopy };
    case 'artifacts': {
      const folder = quote(artefactFolder(what.planHash));
      return { check: [checkJournal, `refuse_links ${folder}`], remove: `rm -rf ${folder}` };
    }
    case 'listings':
      return { check: [checkJournal], remove: 'rm -rf ".perennial/listings/$upgrade".*' };
  }
};

/** Safe to repeat. Rejects with the reason if the site must keep it. */
export const removeLeftover = async (run: RunScript, call: RemoveCall): Promise<true> => {
  const { site, upgrade, isDryRun } = removeCall.parse(call);
  const { check, remove } = scriptsOf(call);
  const names = `site=${quote(site)} upgrade=${quote(upgrade)}`;
  await run([names, helpers, ...check, isDryRun ? '' : remove].join('\n'), timeoutMs);
  return true;
};
