/** Lists a site's file folders with a checksum of each file, and compares two listings, at the site. */
import type { SiteData } from '@perennial/domain/delivery/site-data/rules';
import { bash, quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { FileListing, FilesRequest } from '@perennial/domain/delivery/upgrade/data/schema';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { RunScript } from '../ports.ts';

/**
 * A listing's line is a checksum or `@` and a link's target, two spaces and a path. Line breaks are escaped.
 * The side `links` says of each link whether a restore replaces what is behind it. The nearest link decides.
 */
const compare = String.raw`
function show(list, path, room) { if (shown[list]++ < 20 && (size[list] += length(path)) < room) print list " " path }
function isKept(path, isLink) {
  if (!isLink && path in behind) return behind[path] == "#kept "
  while (sub(/\/[^\/]*$/, "", path)) if (path in behind) return behind[path] == "#kept "
  return 0
}
function report(kind, key,   path, isLink) {
  path = substr(key, 2); isLink = key ~ /^@/
  if (kind != "removed" && isKept(path, isLink)) { if (!kept[path]++) { count["kept"]++; show("kept", path, 500) }; return }
  if (isLink && kind == "changed" && (ENVIRON["DECLARED"] == "" || path !~ ENVIRON["DECLARED"])) show("relinked", path, 300)
  if (reported[path]++) return
  if (index("\n" ENVIRON["CONFIGURATION"] "\n", "\n" path "\n")) print "configuration " path
  if (ENVIRON["DECLARED"] != "" && path ~ ENVIRON["DECLARED"]) { count["declared"]++; return }
  count[kind]++
  show("path", path, 2200)
}
{ at = index($0, "  "); sum = "#" substr($0, 1, at); path = substr($0, at + 2); sub(/^\.\//, "", path) }
side == "links" { behind[path] = sum; next }
{ key = (sum ~ /^#@/ ? "@" : "-") path }
ENVIRON["VOLATILE"] != "" && path ~ ENVIRON["VOLATILE"] { next }
side == "old" { old[key] = sum; next }
{
  if (key !~ /^@/) total++
  if (!(key in old)) report("added", key); else if (old[key] != sum) report("changed", key)
  delete old[key]
}
END {
  for (key in old) report("removed", key)
  printf "counts %d %d %d %d %d %d\n", total, count["declared"], count["added"], count["changed"], count["removed"], count["kept"]
}`;

/** A pattern that names a folder covers the files in it. */
const expressionOf = (patterns: readonly string[] = []): string =>
  patterns.map((one) => `^${one.split('*').map(escapeRegExp).join('.*')}(/|$)`).join('|');

const pathOf = (name: string): string => (/^\.?\//.test(name) ? name : `./${name}`);
const pathsOf = (names: readonly string[]): string => names.map((one) => quote(pathOf(one))).join(' ');
const pruned = (link: string): string => `-o -path ${quote(pathOf(link).replace(/[\\*?[]/g, '\\$&'))}`;

/** Lists the links in `$new.found`. `$new.replaced` has the places that a restore replaces. */
const listLinks = bash`
xargs -0r readlink -z -- <$new.found >$new.targets
xargs -0r realpath -zm -- <$new.found >$new.places
escaped() { sed -z 's/[\]/&&/g; s/\n/\\n/g' "$1" | tr '\0' '\n' >"$1.lines"; }
for list in found targets places replaced; do escaped $new.$list; done
awk -v new=$new 'side == "replaced" { replaced[$0]; next } {
  getline target <(new ".targets.lines"); getline place <(new ".places.lines")
  gsub(/%/, "%25", target); gsub(/ /, "%20", target)
  print "@" target "  " $0 >>new
  while (!(place in replaced) && sub(/\/[^\/]*$/, "", place)) continue
  print ((place in replaced) ? "replaced" : "kept") "  " $0
}' side=replaced $new.replaced.lines side=found $new.found.lines >$new.links`;

const scriptOf = (
  { folders = [], volatile }: SiteData,
  {
    saveAs,
    compareWith,
    declared,
    files = [],
    excludedLinks = [],
    coveredLinks,
    separatesKept,
  }: FilesRequest,
): string => `
export LC_ALL=C DECLARED=${quote(expressionOf(declared))} VOLATILE=${quote(expressionOf(volatile?.files))}
export CONFIGURATION=${quote(files.map((one) => one.replace(/^\.\//, '')).join('\n'))}
listings=.perennial/listings
mkdir -p $listings
new=$listings/.$$
trap 'rm -f $new $new.*' EXIT
: >$new
: >$new.found
for folder in ${pathsOf(folders)}; do
  ${compareWith ? '[ -e "$folder" ] || continue' : ''}
  find -L "$folder" '(' -name '.perennial*' -o -name lost+found ${excludedLinks.map(pruned).join(' ')} ')' -prune -o \\
    '(' -xtype l -fprint0 $new.folder , -type f -exec sha256sum {} + ')' >>$new
  # A restore does not repoint a data folder that is itself a link.
  grep -zvxF -- "$folder" $new.folder >>$new.found || [ $? = 1 ]
done
for file in ${pathsOf(files)}; do
  [ ! -L "$file" ] || printf '%s\\0' "$file" >>$new.found
  [ ! -e "$file" ] || find -L "$file" -type f -exec sha256sum {} + >>$new
done
for link in ${pathsOf(excludedLinks)}; do
  [ ! -L "$link" ] || printf '%s  %s\\n' "$(readlink "$link" | sha256sum | cut -c1-64)" "$link" >>$new
done
${coveredLinks ? `for place in ${pathsOf([...folders, ...files, ...coveredLinks])}; do realpath -zm "$place"; done >$new.replaced\n${listLinks}` : ''}
sort -u -k 2 -k 1,1 -o $new $new
awk ${quote(compare)} ${coveredLinks && separatesKept ? 'side=links $new.links' : ''} side=old ${compareWith ? `$listings/${quote(compareWith)}` : '$new'} side=new $new
${saveAs ? `mv $new $listings/${quote(saveAs)}` : ''}`;

/** Rejects if a file cannot be read, or the earlier listing is gone. */
export const listFiles = async (
  run: RunScript,
  data: SiteData,
  request: FilesRequest,
): Promise<FileListing> => {
  const output = await run(scriptOf(data, request), request.timeoutMs);
  const counts = /^counts ((?:\d+ ){5}\d+)$/m.exec(output)?.[1];
  if (counts === undefined) throw new Error(`The listing printed no counts: ${output.slice(-200)}`);
  const [total = 0, declared = 0, added = 0, changed = 0, removed = 0, kept = 0] = counts
    .split(' ')
    .map(Number);
  const printed = (prefix: string): string[] =>
    output
      .split('\n')
      .flatMap((line) => (line.startsWith(prefix) ? line.slice(prefix.length) : []))
      .sort();
  const configuration = request.files && printed('configuration ');
  const relinked = printed('relinked ');
  return {
    total,
    declared,
    added,
    changed,
    removed,
    paths: printed('path '),
    configuration,
    ...(relinked.length > 0 && { relinked }),
    ...(kept > 0 && { kept: { count: kept, paths: printed('kept ') } }),
  };
};
