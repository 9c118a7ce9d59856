/**
 * Copies of the wrapped data keys outside the store. Temporal keeps payloads of a key that a restore takes from the store,
 * and a new key under the same id would make them unreadable for good.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rows } from '../../core/rows.ts';
import type { NumberGuardOptions } from '../number/guard.ts';

type KeyRow = Rows['dataKeys'];

export type KeyCopies = { keep(row: KeyRow): void; all(): KeyRow[] };

/** In memory, and with the audit anchors if there are any. */
export const keyCopies = ({
  anchors,
  mirror,
  onError,
}: Pick<NumberGuardOptions, 'anchors' | 'mirror' | 'onError'> = {}): KeyCopies => {
  const folder = anchors === undefined ? undefined : join(anchors, 'keys');
  const inMemory = new Map<string, KeyRow>();
  const inFolder = (work: (folder: string) => void): void => {
    try {
      if (folder !== undefined) work(folder);
    } catch (err) {
      onError?.(err, `failed to access the copies of data keys in ${folder}; check AUDIT_ANCHORS`);
    }
  };
  return {
    keep(row) {
      inMemory.set(row._id, row);
      mirror?.keepKey(row);
      inFolder((dir) => {
        const file = join(dir, `${encodeURIComponent(row._id)}.json`);
        const text = JSON.stringify(row);
        if (existsSync(file) && readFileSync(file, 'utf8') === text) return;
        mkdirSync(dir, { recursive: true });
        writeFileSync(`${file}.${process.pid}`, text, { mode: 0o600, flush: true });
        renameSync(`${file}.${process.pid}`, file);
      });
    },
    all() {
      const found = new Map(mirror?.keys().map((row) => [row._id, row]));
      inFolder((dir) => {
        for (const name of existsSync(dir) ? readdirSync(dir) : []) {
          if (!name.endsWith('.json')) continue;
          const row: KeyRow = JSON.parse(readFileSync(join(dir, name), 'utf8'));
          found.set(row._id, row);
        }
      });
      return [...new Map([...found, ...inMemory]).values()];
    },
  };
};
