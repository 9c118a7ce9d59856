/**
 * Remembers issued numbers outside the store, so that a restore of an older backup cannot make a counter fall back. Each
 * source covers the others' gaps: memory lasts until a restart, the folder needs a lasting disk, Temporal must be reachable.
 */
import { closeSync, constants, mkdirSync, openSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { Mirror } from '../audit/shared-anchors.ts';

/** The numbers `{stem}{n}` of one tenant, such as `T-1001` or `C-1001.change.2`. */
export type Series = { tenant: string; kind: string; stem: string };

export type NumberGuardOptions = {
  /** The folder of the audit anchors, which no restore of the store replaces. */
  anchors?: string | undefined;
  /** The anchors that processes on other hosts share. */
  mirror?: Mirror | undefined;
  /** The highest number from `from` on that has a workflow; 0 if there is none. */
  highestStarted?: (series: Series, from: number) => Promise<number>;
  /** Called when a source fails. Numbers are still issued: a P1 ticket must not depend on either source. */
  onError?: (err: unknown, message: string) => void;
};

export type NumberGuard = Pick<NumberGuardOptions, 'anchors' | 'mirror' | 'onError'> & {
  /** The highest number that was recorded as issued; 0 if there is none. */
  floor(series: Series): number;
  record(series: Series, number: number): void;
  /** As in the options; undefined when Temporal cannot be asked. */
  highestStarted(series: Series, from: number): Promise<number | undefined>;
};

/** A store context; without a guard, numbers are remembered in memory only. */
export type Guarded<Context> = Context & { numbers?: NumberGuard };

const nameOf = ({ tenant, kind, stem }: Series): string => encodeURIComponent(`${tenant}.${kind}.${stem}`);

/**
 * The number is the length of a sparse file. Writing its last byte is an atomic maximum, so several processes can share
 * the folder without a lock.
 */
const extend = (folder: string, name: string, length: number): void => {
  mkdirSync(folder, { recursive: true });
  const file = openSync(join(folder, name), constants.O_WRONLY | constants.O_CREAT);
  try {
    writeSync(file, '\n', length - 1);
  } finally {
    closeSync(file);
  }
};

export const numberGuard = ({
  anchors,
  mirror,
  highestStarted,
  onError,
}: NumberGuardOptions = {}): NumberGuard => {
  const folder = anchors === undefined ? undefined : join(anchors, 'numbers');
  const issued = new Map<string, number>();
  const inFolder = (work: (folder: string) => number | undefined): number => {
    try {
      return folder === undefined ? 0 : (work(folder) ?? 0);
    } catch (err) {
      onError?.(err, `failed to access the issued numbers in ${folder}; check AUDIT_ANCHORS`);
      return 0;
    }
  };
  return {
    anchors,
    mirror,
    onError,
    floor(series) {
      const name = nameOf(series);
      const onDisk = inFolder((dir) => statSync(join(dir, name), { throwIfNoEntry: false })?.size);
      return Math.max(issued.get(name) ?? 0, onDisk, mirror?.floor(name) ?? 0);
    },
    record(series, number) {
      const name = nameOf(series);
      issued.set(name, Math.max(issued.get(name) ?? 0, number));
      mirror?.record(name, number);
      inFolder((dir) => void extend(dir, name, number));
    },
    async highestStarted(series, from) {
      try {
        return (await highestStarted?.(series, from)) ?? 0;
      } catch (err) {
        onError?.(err, `failed to check ${series.stem}${from} of ${series.tenant} against Temporal`);
        return undefined;
      }
    },
  };
};

/** The approvals `{subject}.{gate}.{attempt}`. */
export const attemptSeries = (tenant: string, subject: string, gate: string): Series => ({
  tenant,
  kind: 'approval',
  stem: `${subject}.${gate}.`,
});

/** The highest attempt ever issued, even if the store has lost it. */
export const highestAttempt = async (guard: NumberGuard, series: Series): Promise<number> =>
  Math.max(guard.floor(series), (await guard.highestStarted(series, 1)) ?? 0);
