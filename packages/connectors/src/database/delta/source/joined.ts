/** Combines several change sources, each for different tables of one database. */

import { names } from '../../postgres/names.ts';
import type { ChangeBatch, ChangeSource } from '../ports.ts';

const oldest = (batches: readonly ChangeBatch[], of: 'lagMs' | 'lagBytes') => {
  const known = batches.flatMap((batch) => batch[of] ?? []);
  return known.length === 0 ? {} : { [of]: Math.max(...known) };
};

export const joined = (sources: readonly ChangeSource[]): ChangeSource => {
  const [only] = sources;
  if (only !== undefined && sources.length === 1) return only;
  const each = async (work: (source: ChangeSource) => Promise<void>): Promise<void> => {
    for (const source of sources) await work(source);
  };
  const told = async (json: string, ask: (source: ChangeSource, text: string) => Promise<void>) => {
    const list = names(json);
    for (const [i, source] of sources.entries()) await ask(source, list[i] ?? '');
  };
  return {
    deletes: sources.some((source) => source.deletes === 'unseen') ? 'unseen' : 'seen',
    begin: () => each((source) => source.begin()),
    fingerprints: async () => {
      const all: [string, string][] = [];
      await each(async (source) => void all.push(...((await source.fingerprints?.()) ?? [])));
      return new Map(all);
    },
    changes: async (limit) => {
      const batches: ChangeBatch[] = [];
      await each(async (source) => void batches.push(await source.changes(limit)));
      return {
        items: batches.flatMap(({ items }) => items),
        cursor: JSON.stringify(batches.map(({ cursor }) => cursor)),
        ...oldest(batches, 'lagMs'),
        ...oldest(batches, 'lagBytes'),
      };
    },
    confirm: (cursor) => told(cursor, (source, own) => source.confirm(own)),
    barrier: async () => {
      const marks: string[] = [];
      await each(async (source) => void marks.push(await source.barrier()));
      return JSON.stringify(marks);
    },
    passed: async (mark) => {
      let all = true;
      await told(mark, async (source, own) => {
        all = all && (await source.passed(own));
      });
      return all;
    },
    end: () => each((source) => source.end()),
    close: () => each((source) => source.close()),
  };
};
