/** Groups the rows of all sheets by customer. */
import { registerId } from '@perennial/domain/customers/register/id';
import { msg } from '@perennial/messages/message';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import { idOf } from '../api/cell-value.ts';
import type { Findings } from './findings.ts';
import type { Row } from './read.ts';

export type CustomerRows = { name: string; key: string; id: string | undefined; cell: string; rows: Row[] };

const summary = /^(合|总|小|共)\s*计(?!\p{L})|\s(汇总|小计|合计)$/u;

/** A column 编号 may only count the rows, and those numbers move when a row is inserted. */
const idIn = (code = ''): string | undefined =>
  /^[1-9]\d{0,2}(\.0)?$/.test(idOf(code)) ? undefined : registerId.safeParse(idOf(code)).data;

export const groupByCustomer = (sheets: Row[][], { fail, note }: Findings): CustomerRows[] => {
  const byName = new Map<string, CustomerRows>();
  const byCode = new Map<string | undefined, CustomerRows>();
  const byNumber = new Map<string | undefined, CustomerRows>();
  const isSummary = ({ values: { customer, code, from, to } }: Row): boolean =>
    !from && !to && summary.test(customer ?? code ?? '');
  for (const row of sheets.flat()) {
    const { customer, code, number } = row.values;
    if (customer === undefined || isSummary(row)) continue;
    const key = nameKey(customer);
    const group = byName.get(key) ?? {
      name: customer.replaceAll(/\s+/g, ' '),
      key,
      id: undefined,
      cell: row.cell(),
      rows: [],
    };
    byName.set(key, group);
    group.id ??= idIn(code);
    const other = byCode.get(code) ?? group;
    if (other !== group && idIn(code))
      fail(row.cell('code'), msg('workbook.codeTaken', { name: other.name }), 'duplicate');
    if (code) byCode.set(code, other);
    if (number) byNumber.set(number, group);
  }
  for (const rows of sheets) {
    let above: CustomerRows | undefined;
    for (const row of rows) {
      const { customer, code, number } = row.values;
      if (Object.keys(row.values).length === 0 || isSummary(row)) {
        note(row.cell(), msg('workbook.rowSkipped'), 'skipped');
        continue;
      }
      const named = customer ? byName.get(nameKey(customer)) : (byCode.get(code) ?? byNumber.get(number));
      // A CSV file keeps a merged cell's text in its first row only.
      const group = named ?? (idIn(code) ? undefined : above);
      if (!group) fail(row.cell('customer', 'code', 'number'), msg('workbook.noCustomer'), 'required');
      else if (!named) note(row.cell(), msg('workbook.continues'));
      group?.rows.push(row);
      if (customer) above = group;
    }
  }
  const all = [...byName.values()];
  // Among fuller rows, one with a single text is a subheading or a remark.
  const bare = new Set(
    all.filter(({ rows }) => rows.every(({ values }) => Object.keys(values).length === 1)),
  );
  if (bare.size * 2 > all.length) return all;
  for (const { cell, name } of bare) note(cell, msg('workbook.nameOnly', { name }), 'skipped');
  return all.filter((one) => !bare.has(one));
};
