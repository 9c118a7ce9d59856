/** The request or delivery that may read from the cache of reference data. */
import { AsyncLocalStorage } from 'node:async_hooks';

/** `versions`: those that it has read, by tenant. */
type Unit = { versions: Map<string, Promise<string>>; isOver: boolean };

const units = new AsyncLocalStorage<Unit | undefined>();

/** Undefined outside a unit. Work that a unit has left running is outside it. */
export const currentVersions = (): Unit['versions'] | undefined => {
  const unit = units.getStore();
  return unit?.isOver === false ? unit.versions : undefined;
};

/** Lets `work` read from the cache. It must be short: it sees its own changes, but none that others make meanwhile. */
export const withReferenceData = async <T>(work: () => Promise<T>): Promise<T> => {
  if (currentVersions()) return work();
  const unit: Unit = { versions: new Map(), isOver: false };
  try {
    return await units.run(unit, work);
  } finally {
    unit.isOver = true;
  }
};

/** For work that serves other callers too, who may need a newer version. */
export const withoutReferenceData = <T>(work: () => T): T => units.run(undefined, work);

/** Called after a change, so that its author reads it back. */
export const forgetVersions = (): void => units.getStore()?.versions.clear();
