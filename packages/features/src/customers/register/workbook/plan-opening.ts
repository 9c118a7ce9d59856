/** What a workbook adds to an opening position besides the sum paid: a discount, the sum invoiced, and their date. */

import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Opening, OpeningMoney } from '@perennial/domain/contracts/opening/rules';
import { addDays } from '@perennial/domain/time/dates';
import { amountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import type { ContractOrigin } from '../records.ts';
import { mergeFields, type Planning } from './planning.ts';
import type { Row } from './read.ts';

type Sums = Pick<Opening, 'discount' | 'invoiced'>;

/** `taken` is the new sum paid or owed, if the import changes it. */
type Wanted = { row: Row; sums: Sums; taken: OpeningMoney | undefined; isNew: boolean };

const changedSums = async (
  planning: Planning,
  { row, sums, isNew }: Wanted,
  origin: ContractOrigin,
  current: Sums,
): Promise<Sums> => {
  const { store, scope, note } = planning;
  const cellOf = (field: keyof Sums): string => row.cell(field === 'discount' ? 'unpaid' : field);
  const file = { ...sums };
  for (const [field, kind] of [
    ['discount', 'discount'],
    ['invoiced', 'invoice'],
  ] as const) {
    if (isNew || (file[field] ?? 0) <= (current[field] ?? 0)) continue;
    // A vendor that keeps its sheet up to date has added to it what it has also recorded here.
    const { items } = await store.accountItems.list(scope, { contract: origin.id });
    if (items.some((one) => one.kind === kind && !one.reversedOn))
      file[field] = note(cellOf(field), msg('workbook.recordedSince'), 'kept');
  }
  const { taken, base } = mergeFields<Sums>(planning, { base: origin.sums ?? {}, file, current }, cellOf);
  if ((base.discount ?? base.invoiced) !== undefined) origin.sums = base;
  return taken;
};

/** A later date alone moves nothing, because the statements before it would lose their balance. */
const nextDate = (
  { asOf, moneyOn }: Planning,
  origin: ContractOrigin,
  current: string | undefined,
  isChanged: boolean,
) => {
  if (!moneyOn || moneyOn === current) return undefined;
  if (!current) return isChanged ? moneyOn : undefined;
  return isChanged || asOf || (moneyOn < current && moneyOn !== origin.moneyOn) ? moneyOn : undefined;
};

export const planOpening = async (
  planning: Planning,
  wanted: Wanted,
  contract: Contract,
  origin: ContractOrigin,
): Promise<void> => {
  const { store, scope, note, today } = planning;
  const { id } = contract;
  const current: OpeningMoney = (wanted.isNew ? undefined : await store.openings.get(scope, id)) ?? {};
  const sums = await changedSums(planning, wanted, origin, current);
  const sum: OpeningMoney = { ...wanted.taken, ...sums };
  const isChanged = Object.keys(sum).length > 0;
  if (!planning.moneyOn && (sum.balance !== undefined || Object.values(sum).some(Boolean)))
    note('', msg('workbook.asOf', { date: current.moneyOn ?? addDays(today, -1) }), 'asOf');
  // A balance stands for all payments up to its day, so it moves only together with its sum or on request.
  const isFixed = current.balance !== undefined && !wanted.taken && !planning.asOf;
  const moneyOn = isFixed ? undefined : nextDate(planning, origin, current.moneyOn, isChanged);
  if (moneyOn) origin.moneyOn = moneyOn;
  if (isChanged || moneyOn) planning.changes.openings.push({ contract: id, sum: { ...sum, moneyOn } });
  if (wanted.isNew) return;
  const text = (value: number | string | undefined) =>
    typeof value === 'number' ? amountText(value, currencyOf(contract), 'zh-CN') : (value ?? null);
  const next = { ...sums, moneyOn };
  for (const field of ['discount', 'invoiced', 'moneyOn'] as const)
    if (next[field] !== undefined)
      planning.shown.push({ id, field, old: text(current[field]), new: text(next[field]) });
};
