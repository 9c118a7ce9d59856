/** Results that the vendor has not confirmed yet, in a file that outlives a restart. */
import { appendFileSync, existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { ScheduledResult } from '@perennial/domain/prevention/probe/rules';
import { scheduledResult } from '@perennial/domain/prevention/probe/schema';

/** A week of 20 checks a minute. Beyond it the oldest are dropped, and their time counts as unknown. */
const maxResults = 200_000;

export type ResultBuffer = {
  add: (result: ScheduledResult) => void;
  oldest: (count: number) => ScheduledResult[];
  remove: (confirmed: readonly ScheduledResult[]) => void;
};

const lineOf = (result: ScheduledResult): string => `\n${JSON.stringify(result)}`;

/** A crash can leave half a line, which is skipped. */
const parsed = (line: string): ScheduledResult[] => {
  try {
    return [scheduledResult.parse(JSON.parse(line))];
  } catch {
    return [];
  }
};

export const resultBuffer = (file: string): ResultBuffer => {
  let results = existsSync(file) ? readFileSync(file, 'utf8').split('\n').flatMap(parsed) : [];
  let lines = results.length;
  /** Until the file is rewritten, a restart sends confirmed results again, which changes nothing at the vendor. */
  const compact = (): void => {
    if (lines < 2 * results.length) return;
    writeFileSync(`${file}.new`, results.map(lineOf).join(''), { mode: 0o600 });
    renameSync(`${file}.new`, file);
    lines = results.length;
  };
  return {
    add: (result) => {
      if (results.push(result) > maxResults) results.shift();
      appendFileSync(file, lineOf(result), { mode: 0o600 });
      lines += 1;
      compact();
    },
    oldest: (count) => results.slice(0, count),
    remove: (confirmed) => {
      const gone = new Set(confirmed);
      if (gone.size === 0) return;
      results = results.filter((one) => !gone.has(one));
      compact();
    },
  };
};
