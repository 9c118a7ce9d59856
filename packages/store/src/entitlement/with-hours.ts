import { hourMs } from '@perennial/domain/calendar/dates';
import { settle } from '@perennial/domain/entitlement/settle';
import type { Collections } from '../core/collections.ts';
import { counterId } from './book.ts';
import type { HoldingRow } from './holding-row.ts';
import { useKey } from './use-of.ts';

/** The holding as it would be if its work ended now, after at most the hours that it holds. Writes nothing. */
export const withHours = async (rows: Collections, row: HoldingRow, hours: number): Promise<HoldingRow> => {
  const { unit, holding } = row;
  if (unit !== 'hours') return row;
  const found = await rows.entitlements.findOne({
    _id: counterId(row, { key: useKey(holding.counter, unit) }),
  });
  const outcome = found && settle(found.counter, holding, Math.round(hours * hourMs), 'bill');
  return outcome?.ok ? { ...row, holding: outcome.holding } : row;
};
