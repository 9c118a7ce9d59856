/** Store format 6 capped credits by calendar months and years. This caps them by the contract's own. */
import { periodAt } from '@perennial/domain/contracts/contract/periods';
import { costOf } from '@perennial/domain/contracts/recalculation/schema';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { KnownContracts } from '../../desk/ticket/known-contracts.ts';
import { recompute, type Written } from '../credit/recompute.ts';
import { idOf } from '../credit/row.ts';
import type { CreditRow } from '../credit/stored.ts';
import type { ContractLine } from './overage.ts';

type Of = { tenant: string; contract: string };

/** Only proposed credits can change. If the customer would lose on the whole, none of them is reduced yet. */
export const recapCredits = async (
  store: StoreContext,
  session: Session,
  of: Of,
  contractOf: KnownContracts,
): Promise<{ lines: ContractLine[]; written: Written[]; isChanged: boolean }> => {
  const { rows } = store;
  const before = new Map((await rows.credits.find(of, { session }).toArray()).map((row) => [row._id, row]));
  const years = new Set<string>();
  for (const breach of await rows.breaches.find(of, { session }).toArray()) {
    const ref = { tenant: of.tenant, contract: { id: of.contract, version: breach.version } };
    const contract = (await contractOf([ref]))(ref);
    const year = contract ? periodAt(contract, 'year', breach.fact.dueAt).name : breach.year;
    if (year === breach.year) continue;
    years.add(year);
    await rows.breaches.updateOne({ _id: breach._id }, { $set: { year } }, { session });
    await rows.credits.updateMany({ ...of, event: breach._id }, { $set: { year } }, { session });
  }
  const latest = new Map<string, CreditRow>();
  const recomputeAll = async (): Promise<void> => {
    for (const year of years)
      for (const { row } of await recompute(store, session, { ...of, year }, contractOf))
        latest.set(row._id, row);
  };
  await recomputeAll();
  const changes = [...latest.values()].flatMap((row) => {
    const old = before.get(row._id);
    if (!old || old.credit.amount === row.credit.amount) return [];
    return {
      contract: of.contract,
      kind: 'credit' as const,
      subject: idOf(row),
      oldPeriod: old.year,
      period: row.year,
      before: old.credit.amount,
      after: row.credit.amount,
    };
  });
  const isLoss = costOf(changes) > 0;
  const lines = changes.map((line) => ({ ...line, needsSignature: isLoss && line.after < line.before }));
  if (isLoss) {
    // Every credit gets a minimum, so that those which keep their amount take no room from the others.
    for (const row of latest.values()) {
      const minimum = Math.max(row.credit.amount, before.get(row._id)?.credit.amount ?? 0);
      await rows.credits.updateOne({ _id: row._id }, { $set: { 'credit.minimum': minimum } }, { session });
      latest.set(row._id, { ...row, credit: { ...row.credit, minimum } });
    }
    await recomputeAll();
  }
  const written = [...latest.values()].map((row) => ({ old: before.get(row._id), row }));
  return { lines, written, isChanged: years.size > 0 };
};

/** Lets the caps cut the proposed credits that kept their amounts. */
export const dropMinimums = async (
  store: StoreContext,
  session: Session,
  of: Of,
  contractOf: KnownContracts,
): Promise<Written[]> => {
  const { rows } = store;
  const kept = { ...of, 'credit.minimum': { $exists: true } };
  const years = await rows.credits.distinct('year', kept, { session });
  await rows.credits.updateMany(kept, { $unset: { 'credit.minimum': '' } }, { session });
  const written: Written[] = [];
  for (const year of years) written.push(...(await recompute(store, session, { ...of, year }, contractOf)));
  return written;
};
