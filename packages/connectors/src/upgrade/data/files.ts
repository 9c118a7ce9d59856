/** Lists a site's file folders with a checksum of each file, and compares two listings, at the site. */
import type { SiteData } from '@perennial/domain/site-data/rules';
import { quote } from '@perennial/domain/site-data/scripts/bash';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { FileListing, FilesRequest } from '@perennial/domain/upgrade/data/schema';
import type { RunScript } from '../ports.ts';

/** A listing's line is a checksum, two spaces and a path. `sha256sum` escapes line breaks in paths. */
const compare = String.raw`
function report(kind, path) {
  if (index("\n" ENVIRON["CONFIGURATION"] "\n", "\n" path "\n")) print "configuration " path
  if (ENVIRON["DECLARED"] != "" && path ~ ENVIRON["DECLARED"]) { count["declared"]++; return }
  count[kind]++
  if (shown++ < 20 && (size += length(path)) < 3000) print "path " path
}
{ at = index($0, "  "); sum = "#" substr($0, 1, at); path = substr($0, at + 2); sub(/^\.\//, "", path) }
ENVIRON["VOLATILE"] != "" && path ~ ENVIRON["VOLATILE"] { next }
side == "old" { old[path] = sum; next }
{
  total++
  if (!(path in old)) report("added", path); else if (old[path] != sum) report("changed", path)
  delete old[path]
}
END {
  for (path in old) report("removed", path)
  printf "counts %d %d %d %d %d\n", total, count["declared"], count["added"], count["changed"], count["removed"]
}`;

/** A pattern that names a folder covers the files in it. */
const expressionOf = (patterns: readonly string[] = []): string =>
  patterns.map((one) => `^${one.split('*').map(escapeRegExp).join('.*')}(/|$)`).join('|');

const pathOf = (name: string): string => (/^\.?\//.test(name) ? name : `./${name}`);
const pathsOf = (names: readonly string[]): string => names.map((one) => quote(pathOf(one))).join(' ');
const pruned = (link: string): string => `-o -path ${quote(pathOf(link).replace(/[\\*?[]/g, '\\$&'))}`;

const scriptOf = (
  { folders = [], volatile }: SiteData,
  { saveAs, compareWith, declared, files = [], excludedLinks = [] }: FilesRequest,
): string => `
export LC_ALL=C DECLARED=${quote(expressionOf(declared))} VOLATILE=${quote(expressionOf(volatile?.files))}
export CONFIGURATION=${quote(files.map((one) => one.replace(/^\.\//, '')).join('\n'))}
listings=.perennial/listings
mkdir -p $listings
new=$listings/.$$
trap 'rm -f $new' EXIT
: >$new
for folder in ${pathsOf(folders)}; do
  ${compareWith ? '[ -e "$folder" ] || continue' : ''}
  find -L "$folder" '(' -name '.perennial*' -o -name lost+found ${excludedLinks.map(pruned).join(' ')} ')' -prune -o -type f -exec sha256sum {} + >>$new
done
for file in ${pathsOf(files)}; do
  [ ! -e "$file" ] || find -L "$file" -type f -exec sha256sum {} + >>$new
done
for link in ${pathsOf(excludedLinks)}; do
  [ ! -L "$link" ] || printf '%s  %s\\n' "$(readlink "$link" | sha256sum | cut -c1-64)" "$link" >>$new
done
sort -u -k 2 -o $new $new
awk ${quote(compare)} side=old ${compareWith ? `$listings/${quote(compareWith)}` : '$new'} side=new $new
${saveAs ? `mv $new $listings/${quote(saveAs)}` : ''}`;

/** Rejects if a file cannot be read, or the earlier listing is gone. */
export const listFiles = async (
  run: RunScript,
  data: SiteData,
  request: FilesRequest,
): Promise<FileListing> => {
  const output = await run(scriptOf(data, request), request.timeoutMs);
  const counts = /^counts ((?:\d+ ){4}\d+)$/m.exec(output)?.[1];
  if (counts === undefined) throw new Error(`The listing printed no counts: ${output.slice(-200)}`);
  const [total = 0, declared = 0, added = 0, changed = 0, removed = 0] = counts.split(' ').map(Number);
  const printed = (prefix: string): string[] =>
    output
      .split('\n')
      .flatMap((line) => (line.startsWith(prefix) ? line.slice(prefix.length) : []))
      .sort();
  const configuration = request.files && printed('configuration ');
  return { total, declared, added, changed, removed, paths: printed('path '), configuration };
};
