import { type Message, msg } from '@perennial/messages/message';
import { tablesWritten } from '../check/reads.ts';
import { idMapsOf } from '../expression/ids.ts';
import { targetLookupsOf } from '../expression/lookup.ts';
import { isKeyless } from '../plan/keyless.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { plansWriting } from '../plan/shared-tables.ts';
import { isFileSource } from '../plan/source-kind.ts';

/**
 * Why a table's post-cutover writes are only recorded (`chosen`: by the plan), or undefined if replicated
 * back.
 */
export const listedBecause = (plan: Plan, table: TablePlan): 'chosen' | { why: Message } | undefined => {
  if (plan.rollback?.strategy !== 'reverse-delta' || table.back === 'listed') return 'chosen';
  if (isFileSource(plan.source)) return { why: msg('reverse.files') };
  if (isKeyless(table)) return { why: msg('reverse.noKey') };
  if (table.merge !== undefined) return { why: msg('reverse.joined') };
  if (table.mergeOn !== undefined) return { why: msg('reverse.merged') };
  if (plan.queries?.some(({ name }) => name === table.from)) return { why: msg('mapping.reverseQuery') };
  if (idMapsOf(table).length + targetLookupsOf(table).length > 0) return { why: msg('mapping.reverseIds') };
  if (table.splits?.some(({ into }) => plan.existingRows?.includes(into)))
    return { why: msg('mapping.reverseSplit') };
  const other = tablesWritten(table)
    .flatMap((target) => plansWriting(plan, target))
    .find(({ name }) => name !== table.name);
  return other && { why: msg('reverse.sharedTarget', { table: other.from }) };
};
