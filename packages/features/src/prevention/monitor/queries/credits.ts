/** A missed availability target is a breach like any other, so its credits share the contract's caps. */

import { periodRange } from '@perennial/domain/contracts/attainment/period';
import { periodAt } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { availabilityClock } from '@perennial/domain/prevention/availability/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { creditEntry } from '@perennial/store/contracts/credit/audit-entry';
import { recompute } from '@perennial/store/contracts/credit/recompute';
import type { BreachRow } from '@perennial/store/contracts/credit/stored';
import type { StoreContext } from '@perennial/store/core/context';
import type { KnownContracts } from '@perennial/store/desk/ticket/known-contracts';
import { appendAudit } from '@perennial/store/platform/audit/append';

export type JudgedPeriod = {
  tenant: string;
  contract: Contract;
  site: string;
  period: Span;
  overrunMs: number;
  availabilityPct?: number | undefined;
};

/** A site that moved to another contract within a period can miss the target of each. */
const hasMoved = async (
  first: BreachRow,
  contract: Contract,
  contractOf: KnownContracts,
): Promise<boolean> => {
  if (first.contract === contract.id) return false;
  const ref = { tenant: first.tenant, contract: { id: first.contract, version: first.version } };
  return (contract.sites ?? (await contractOf([ref]))(ref)?.sites) !== undefined;
};

/** A repeat changes nothing. If late results show that the target was met after all, the breach is withdrawn. */
export const noteAvailability =
  (store: StoreContext, contractOf: KnownContracts) =>
  async ({ tenant, contract, site, period, overrunMs, availabilityPct }: JudgedPeriod): Promise<void> => {
    const { rows, transact, now } = store;
    const [dueAt, ticket] = [period.to - 1, `${availabilityClock}.${site}`];
    const lastDay = dateAt(contract.timeZone, dueAt);
    const key = `${availabilityClock}/${tenant}/${site}/${lastDay}`;
    const first = await rows.breaches.findOne({ _id: key });
    const isSecond = first !== null && (await hasMoved(first, contract, contractOf));
    const _id = isSecond ? `${key}/2` : key;
    const isCurrent = (old: BreachRow | null): boolean =>
      old && old.fact.withdrawnAt === undefined
        ? old.fact.overrunMs === overrunMs && old.fact.availabilityPct === availabilityPct
        : overrunMs <= 0;
    if (!isSecond && isCurrent(first)) return;
    await transact(async (session) => {
      const old = await rows.breaches.findOne({ _id }, { session });
      if (isCurrent(old)) return;
      const row: BreachRow =
        old && overrunMs <= 0
          ? { ...old, fact: { ...old.fact, withdrawnAt: now() } }
          : {
              _id,
              tenant,
              customer: contract.customer,
              contract: contract.id,
              version: contract.version,
              ticket,
              seq: Number(`${lastDay.replaceAll('-', '')}${isSecond ? 2 : ''}`),
              year: periodAt(contract, 'year', dueAt).name,
              ...old,
              fact: {
                id: _id,
                ticket,
                site,
                period: periodAt(contract, contract.availability?.per ?? 'month', dueAt).name,
                clock: availabilityClock,
                level: 'P1',
                module: '',
                dueAt,
                overrunMs,
                ...(availabilityPct !== undefined && { availabilityPct }),
                at: now(),
              },
            };
      const written = await recompute(store, session, row, contractOf, { breaches: [row] });
      await rows.breaches.replaceOne({ _id }, row, { session, upsert: true });
      const by = {
        at: new Date(now()).toISOString(),
        actor: { id: systemActor.id, kind: systemActor.kind },
        cause: { requestId: _id },
      };
      if (written.length > 0)
        await appendAudit(
          rows,
          session,
          written.map((one) => creditEntry(one.old, one.row, by)),
        );
    });
  };

/** The other periods for which the site has a breach, such as calendar months that an earlier release judged. */
export const settledSpans =
  ({ rows }: StoreContext) =>
  async ({ tenant, contract, site, period }: Omit<JudgedPeriod, 'overrunMs'>): Promise<Span[]> => {
    const found = await rows.breaches
      .find({ tenant, ticket: `${availabilityClock}.${site}`, contract: contract.id })
      .toArray();
    return found.flatMap(({ fact }) =>
      fact.period && fact.withdrawnAt === undefined && fact.dueAt !== period.to - 1
        ? { from: periodRange(fact.period, contract.timeZone).from, to: fact.dueAt + 1 }
        : [],
    );
  };
