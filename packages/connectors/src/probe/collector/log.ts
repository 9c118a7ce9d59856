/** Reads the end of a log. Its cost does not depend on the file's size. */

import { stripVTControlCharacters } from 'node:util';
import { type Collected, collectorLimits as limits } from '@perennial/domain/prevention/collector/rules';
import { decodeOutput } from '@perennial/tabular/decode';
import type { Host } from './host.ts';
import { maskLogEntry } from './mask-log.ts';

/** Prints the two newest files, the older first: a name, a time of modification and the last bytes. */
const tailScript = `IFS= newest= previous=
for file in $PERENNIAL_LOG $PERENNIAL_LOG[.-][0-9]*; do
  case $file in *.gz|*.zip|*.xz|*.bz2|*.zst) continue ;; /*) ;; *) file=./$file ;; esac
  [ -f "$file" ] && [ "$file" != "$newest" ] || continue
  if [ -z "$newest" ] || [ "$file" -nt "$newest" ]; then previous=$newest newest=$file
  elif [ -z "$previous" ] || [ "$file" -nt "$previous" ]; then previous=$file
  fi
done
[ -r "$newest" ] || exit 0
for file in "$previous" "$newest"; do
  [ -r "$file" ] || continue
  printf '%s\\0%s\\0' "$file" "$(date -r "$file" +%s)"
  tail -c ${limits.logBytes} "$file" | base64 || exit 1
  printf '\\0'
done`;

const stamp =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,]\d+)? ?(Z\b|UTC|GMT(?![+-])|[+-]\d\d(?::?\d\d)?\b)?/;
const entryStart =
  /^(?:\{"|\[?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b|(?:\w+=")?[^'"]{0,50}\d\d:\d\d:\d\d)/;
const errorWord =
  /\b(?:ERROR|FATAL|SEVERE|PANIC|CRITICAL|Traceback)\b|(?:\[|level\W{1,4})(?:[Ee]rror|[Ff]atal|crit)|Exception\b|错误|严重/;
const harmlessLevel = /^.{0,80}\b(?:TRACE|DEBUG|INFO)\b/;
const entryLength = 4_000;

/** An entry's lines are masked together, because a literal may span them. */
const entriesOf = (bytes: Buffer, redact: Host['redact']): string[] => {
  const isCut = bytes.length >= limits.logBytes;
  const whole = isCut ? bytes.subarray(bytes.indexOf('\n') + 1 || bytes.length) : bytes;
  const lines = redact(stripVTControlCharacters(decodeOutput(whole))).split(/\r?\n/);
  // In an unknown format, one entry's masking must not swallow the errors after it.
  const head = lines.some((line) => entryStart.test(line)) ? entryStart : errorWord;
  const starts = lines.flatMap((line, i) => (head.test(line) ? i : []));
  if (starts.length === 0) return maskLogEntry(lines.join('\n')).split('\n').filter(Boolean);
  // What precedes the first entry of a tail may begin inside a literal.
  if (!isCut && starts[0] !== 0) starts.unshift(0);
  return starts.map((start, i) =>
    maskLogEntry(
      lines
        .slice(start, starts[i + 1])
        .join('\n')
        .slice(0, entryLength)
        .trimEnd(),
    ),
  );
};

const timeOf = (entry: string, utcOffsetMs: number): number | undefined => {
  const [, year, month, day, time, zone] =
    stamp.exec(entry.slice(0, entry.startsWith('{') ? undefined : 80)) ?? [];
  const offset = zone && /^[+-]/.test(zone) ? zone.replace(':', '').padEnd(5, '0') : 'Z';
  const at = Date.parse(`${year}-${month}-${day}T${time}${offset}`) - (zone ? 0 : utcOffsetMs);
  return Number.isNaN(at) ? undefined : at;
};

type Tail = { name: string; modifiedAt: number; isShort: boolean; entries: string[] };

const errorsIn = (
  { entries, modifiedAt }: Tail,
  siteOffsetMs: number,
): { at: number | undefined; line: string }[] => {
  // A container often logs in UTC without saying so.
  const lastAsUtc = entries.map((entry) => timeOf(entry, 0)).findLast((at) => at !== undefined) ?? 0;
  const offsetMs = Math.abs(lastAsUtc - modifiedAt) < 300_000 ? 0 : siteOffsetMs;
  return entries
    .map((entry) => ({ at: timeOf(entry, offsetMs), line: entry.split('\n', 1)[0] ?? '' }))
    .filter(({ line }) => errorWord.test(line) && !harmlessLevel.test(line));
};

export const collectLog = async (host: Host, path: string, utcOffsetMs: number): Promise<Collected> => {
  const { exitCode, stdout, stderr } = await host.run(tailScript, { PERENNIAL_LOG: path });
  if (exitCode !== 0) return { anomalies: [], gap: 'failed', output: host.redact(stderr) };
  const isRecent = (at: number): boolean => at > Date.now() - limits.recentErrorsMs;
  const tails = [...stdout.matchAll(/([^\0]+)\0(\d+)\0([^\0]*)\0/g)]
    .map(
      ([, name = '', seconds, data = '']): Tail => ({
        name,
        modifiedAt: Number(seconds) * 1_000,
        isShort: data.length < limits.logBytes,
        entries: entriesOf(Buffer.from(data, 'base64'), host.redact),
      }),
    )
    .filter(({ modifiedAt }, i, all) => i === all.length - 1 || isRecent(modifiedAt));
  if (tails.length === 0) return { anomalies: [], gap: 'noFile', output: path };
  const errors = tails.flatMap((tail) =>
    errorsIn(tail, utcOffsetMs).filter(({ at }) => isRecent(at ?? tail.modifiedAt)),
  );
  const room = limits.outputLength / tails.length;
  return {
    anomalies:
      errors.length > 0
        ? [{ kind: 'errors', count: errors.length, since: errors[0]?.at, detail: errors.at(-1)?.line }]
        : [],
    output: tails
      .map(({ name, entries }) => `==> ${name} <==\n${entries.join('\n').slice(name.length + 20 - room)}`)
      .join('\n'),
    ...(tails.some(({ isShort, entries }) => !isShort && entries.length === 0) && { gap: 'longLine' }),
  };
};
