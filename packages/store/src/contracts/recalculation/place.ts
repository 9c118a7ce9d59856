import { contractForService } from '@perennial/domain/contracts/contract/for-service';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { dateAt, includes } from '@perennial/domain/time/dates';
import { inForceAt, type VersionInForce } from '../contract/history.ts';
import { isCounted } from '../entitlement/book.ts';
import { type HoldingRow, openingPrefix } from '../entitlement/holding-row.ts';
import { heldUse } from '../entitlement/use-of.ts';
import type { Placed } from './redeal.ts';

/**
 * Where a holding belongs, by the customer's contracts as they were in force on its day. `own` is the version that it
 * names. It keeps that version unless its period or contract changes, and it never moves to a clause in another unit.
 */
export const place = (row: HoldingRow, own: Contract, histories: readonly VersionInForce[][]): Placed => {
  const stays = { row, contract: own, use: heldUse(row, own) };
  const inForce = histories
    .flatMap((history) => inForceAt(history, row.at) ?? [])
    .filter((one) => includes(one, dateAt(one.timeZone, row.at)));
  const contract = contractForService(inForce, row.service, row.contract);
  if (row.ticket.startsWith(openingPrefix) && contract?.id !== row.contract) return stays;
  if (contract?.services?.[row.service].entitlement.unit !== row.unit) return stays;
  const use = heldUse(row, contract);
  return use.key === stays.use.key || isCounted(use) !== isCounted(stays.use)
    ? stays
    : { row, contract, use };
};
