import type { Erasure } from '@perennial/domain/platform/erasure/rules';
import { termsOf } from '@perennial/domain/platform/erasure/terms';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { setJobDue } from '../job/write.ts';
import type { AnyRecordTypes } from '../record/repository.ts';
import { isAnyErasureRunning } from './any-running.ts';
import { erasureCommands } from './ask.ts';
import { earlierChanges } from './earlier-changes.ts';
import { note } from './note.ts';
import { takePage } from './page.ts';
import type { ErasureJob } from './port.ts';
import { erasureReview, sweepAgain } from './review.ts';
import { type ErasureRow, jobOf, viewOf } from './row.ts';
import { stepsOf } from './steps.ts';
import { treatmentsOf } from './treatments.ts';

export const erasureRepository = (store: StoreContext, recordTypes: AnyRecordTypes) => {
  const { rows, transact, now } = store;
  const treatments = treatmentsOf(recordTypes);
  return {
    ...erasureCommands(store),
    ...erasureReview(store),
    earlierChanges: earlierChanges(store, treatments),
    list: async ({ tenant }: Pick<Scope, 'tenant'>): Promise<Erasure[]> =>
      (await rows.erasures.find({ tenant }).sort({ _id: 1 }).toArray()).map(viewOf),
    async get({ tenant }: Pick<Scope, 'tenant'>, person: string): Promise<Erasure | undefined> {
      const row = await rows.erasures.findOne({ _id: tenantKey(tenant, person) });
      return row ? viewOf(row) : undefined;
    },
    /** Whether any erasure of the tenant has finished. */
    anyDone: async (tenant: string): Promise<boolean> =>
      (await rows.erasures.findOne({ state: 'done', tenant })) !== null,
    /** Whether the address was only a person's whose erasure is unfinished, so that open work may still have it. */
    async isErasedAddress(tenant: string, address: string): Promise<boolean> {
      if (!(await isAnyErasureRunning(rows, tenant))) return false;
      const unfinished = await rows.erasures
        .find({ state: 'queued', tenant })
        .project<Pick<ErasureRow, 'ownAddresses'>>({ ownAddresses: 1 })
        .toArray();
      return unfinished.some(({ ownAddresses }) => ownAddresses && termsOf(ownAddresses).isOne(address));
    },
    /** Sweeps again for every erasure that still knows its names. For records that come back from a workflow's history. */
    sweepUnfinished: (scope: Scope): Promise<void> =>
      transact(async (session) => {
        const filter = {
          tenant: scope.tenant,
          $or: [{ state: 'queued' as const }, { 'review.open': { $gt: 0 } }],
        };
        const noted = { action: 'reviewed', at: now(), reason: 'Reapplied to a recovered record' };
        for (const row of await rows.erasures.find(filter, { session }).toArray())
          await note(rows, session, await sweepAgain(store, session, row), scope, noted);
      }),
    /** Undefined unless the erasure is confirmed and unfinished. `dueAt` is when it should go on at the latest. */
    async pending(tenant: string, person: string): Promise<(ErasureJob & { dueAt: number }) | undefined> {
      const row = await rows.erasures.findOne({ _id: tenantKey(tenant, person), state: 'queued' });
      return row ? { ...jobOf(row), dueAt: row.dueAt } : undefined;
    },
    page: takePage(store, stepsOf(treatments)),
    async failed({ tenant, person, attempts }: ErasureJob, error: string, retryAt: number): Promise<void> {
      const set = { error: error.slice(0, 500), attempts: attempts + 1, dueAt: retryAt };
      await rows.erasures.updateOne({ _id: tenantKey(tenant, person) }, { $set: set });
      await setJobDue(rows, 'erasure', { tenant, id: person }, retryAt);
    },
  };
};

export type ErasureRepository = ReturnType<typeof erasureRepository>;
