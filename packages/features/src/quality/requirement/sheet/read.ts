/** Reads a CSV or Excel file with one row per requirement, or per test. */

import type { FieldFault } from '@perennial/domain/errors';
import { faultsOf } from '@perennial/domain/input/faults';
import { requirementLimits } from '@perennial/domain/quality/requirement/rules';
import { type Message, messageOf, msg } from '@perennial/messages/message';
import { type Place, placed, sheetError, TableError } from '@perennial/tabular/error';
import type { TableRow } from '@perennial/tabular/read-body';
import { openSheets } from '@perennial/tabular/read-sheets';
import { type TableOptions, tableOf } from '@perennial/tabular/read-table';
import { type RequirementInput, requirementInput } from '../model.ts';
import { folded } from '../rules/key.ts';
import type { TestKind } from '../rules/merge.ts';
import { answerOf, type Column, headings, riskOf, roleOf, settle } from './columns.ts';

/** `sheet` is set if several were read. */
type Row = TableRow<Column> & { sheet: string | undefined; placeOf: (column: string) => Place };
type Group = [Row, ...Row[]];
type Report = (row: Row, column: string, message: Message) => void;
type FileOptions = { encoding?: string; sheet?: string };

export type ImportedFile = {
  /** The valid ones. `locate` adds the errors of the others. */
  requirements: RequirementInput[];
  replaces: TestKind[];
  ignored: Message[];
  locate: (errors: FieldFault[]) => FieldFault[];
};

const options: TableOptions<Column> = {
  headings,
  settle,
  required: ['key', 'title', 'module', 'risk'],
  maxRows: requirementLimits.perProduct * requirementLimits.tests,
};

const placeholder = /^(?:[-—/]+|无|n\/a|不适用)$/i;

const readRows = async (
  bytes: Uint8Array,
  file: FileOptions,
): Promise<{ rows: Row[]; ignored: Message[] }> => {
  const { sheets, notes } = await openSheets(bytes, { ...options, ...file });
  const fitting = sheets.filter(({ columns }) => settle(columns).includes('key') && columns.length > 2);
  const chosen = fitting.length > 0 ? fitting : sheets.slice(0, 1);
  if (chosen.length === 0) throw new TableError('empty', msg('table.empty'));
  const others = sheets.filter((one) => !chosen.includes(one));
  const ignored = [
    ...notes,
    ...others.map(({ grid }) => msg('table.otherSheet', { name: grid.sheet ?? '' })),
  ];
  const tables = chosen.map(async ({ grid }) => {
    const sheet = chosen.length > 1 ? grid.sheet : undefined;
    try {
      const table = await tableOf(grid, options);
      ignored.push(...table.notes.map((note) => placed({ sheet }, messageOf(note))));
      return table.rows.map(
        ({ line, values }): Row => ({
          line,
          sheet,
          values: Object.fromEntries(
            Object.entries(values).map(([name, text]) => [
              name,
              placeholder.test(text) ? '' : text.replaceAll('\r\n', '\n'),
            ]),
          ),
          placeOf: table.placeOf,
        }),
      );
    } catch (error) {
      throw error instanceof TableError && sheet ? sheetError(sheet, error) : error;
    }
  });
  return { rows: (await Promise.all(tables)).flat(), ignored };
};

/** A row without a key continues the one above, as merged cells do once they are saved as CSV. */
const groupRows = (rows: Row[], report: Report, ignored: Message[]): Group[] => {
  const groups = new Map<string, Group>();
  let above: Group | undefined;
  for (const row of rows) {
    const { key, title, customer = '' } = row.values;
    const filled = Object.values(row.values).filter(Boolean);
    // A section heading, such as 一、库存管理.
    if (filled.length === 0 || (filled.length === 1 && key && !/\d$/.test(key))) {
      ignored.push(msg('requirement.rowIgnored', { line: row.line }));
      above = undefined;
    } else if (key) {
      const id = `${customer}/${folded(key)}`;
      groups.get(id)?.push(row);
      above = groups.get(id) ?? [row];
      groups.set(id, above);
    } else if (above && above[0].sheet === row.sheet && (!title || title === above[0].values.title))
      above.push(row);
    else report(row, 'key', msg('requirement.cellRequired'));
  }
  return [...groups.values()];
};

const bilingual = (zh: string | undefined, en: string | undefined): object | undefined =>
  zh || en ? { zh: zh || undefined, en: en || undefined } : undefined;

const testsIn = (row: Row, title: object | undefined, report: Report): object[] => {
  const { values } = row;
  const [role, writes] = [roleOf(values.role ?? ''), answerOf(values.writes ?? '')];
  if (values.role && !role) report(row, 'role', msg('requirement.roleCell', { text: values.role }));
  if (values.writes && !writes) report(row, 'writes', msg('requirement.writesCell', { text: values.writes }));
  const id = folded(values.testId ?? '')
    .match(/[a-z0-9]+/g)
    ?.join('-');
  const expected = bilingual(values.expected, values.expectedEn);
  const cases = values.case?.split('\n').filter((one) => one.trim()) ?? [];
  // Acceptance criteria without steps are a manual test of the requirement itself.
  const instruction =
    bilingual(values.instruction, values.instructionEn) ?? (cases.length === 0 && expected && title);
  const tests = [
    ...(instruction ? [{ instruction, role, writes: writes && writes === 'yes' }] : []),
    ...cases.map((one) => ({ case: one })),
  ];
  return tests.map((test, i) => ({ ...test, expected, id: i === 0 ? id : undefined }));
};

const requirementIn = (rows: Group, report: Report): RequirementInput | undefined => {
  const [first] = rows;
  const single = (column: Column, normalize: (text: string) => unknown = folded): string | undefined => {
    const [top, ...below] = rows.filter(({ values }) => values[column]);
    const text = top?.values[column];
    for (const row of below)
      if (top && normalize(row.values[column] ?? '') !== normalize(text ?? ''))
        report(row, column, msg('requirement.rowsDiffer', { key: first.values.key ?? '', line: top.line }));
    if (!text && options.required?.includes(column)) report(first, column, msg('requirement.cellRequired'));
    return text;
  };
  const list = (column: Column): string[] | undefined =>
    column in first.values
      ? [
          ...new Set(
            rows
              .flatMap(({ values }) => values[column]?.split(/[,;，；、\n]/) ?? [])
              .map((one) => one.trim()),
          ),
        ].filter(Boolean)
      : undefined;
  const title = bilingual(
    [single('title'), single('description')].filter(Boolean).join(': '),
    single('titleEn'),
  );
  const risk = single('risk', riskOf);
  if (risk && !riskOf(risk)) report(first, 'risk', msg('requirement.riskCell', { text: risk }));
  const tests = rows.flatMap((row) => testsIn(row, title, report).map((test) => ({ row, test })));
  const parsed = requirementInput.safeParse(
    {
      key: first.values.key,
      customer: single('customer'),
      title,
      module: single('module'),
      risk: riskOf(risk ?? ''),
      tables: list('tables'),
      interfaces: list('interfaces'),
      customizations: list('customizations'),
      regulation: single('regulation'),
      tests: tests.map(({ test }) => test),
    },
    { reportInput: true },
  );
  for (const fault of parsed.error ? faultsOf(parsed.error) : []) {
    const [, field = '', index, inner = ''] = fault.path.split('/');
    if (field === 'tests') report(tests[Number(index)]?.row ?? first, inner, fault);
    else report(first, field, fault);
  }
  return parsed.data;
};

const faultAt = ({ line, placeOf }: Row, column: string, message: Message): FieldFault => ({
  path: '/file',
  code: 'cell',
  line,
  ...placed(placeOf(placeOf(column).heading ? column : 'key'), messageOf(message)),
});

/** @throws DomainError `request.invalid` if the file as a whole cannot be read. */
export const readSheet = async (bytes: Uint8Array, file: FileOptions): Promise<ImportedFile> => {
  const { rows, ignored } = await readRows(bytes, file);
  const faults = new Map<string, FieldFault>();
  const report: Report = (row, column, message) => {
    const cell = `${row.sheet}/${row.line}/${column}`;
    if (!faults.has(cell)) faults.set(cell, faultAt(row, column, message));
  };
  const groups = groupRows(rows, report, ignored);
  if (groups.length > requirementLimits.perProduct)
    throw new TableError('tooMany', msg('requirement.tooMany', { max: requirementLimits.perProduct }));
  const valid = groups.flatMap((group) => {
    const input = requirementIn(group, report);
    return input ? { input, row: group[0] } : [];
  });
  const kindWith = (kind: TestKind, column: Column): TestKind[] =>
    rows.every((row) => row.placeOf(column).heading) ? [kind] : [];
  const atRow = (fault: FieldFault): FieldFault => {
    const [, , index, field = ''] = fault.path.split('/');
    const row = valid[Number(index)]?.row;
    return row ? faultAt(row, field, fault) : fault;
  };
  return {
    requirements: valid.map(({ input }) => input),
    replaces: [...kindWith('manual', 'instruction'), ...kindWith('junit', 'case')],
    ignored,
    locate: (errors) =>
      [...faults.values(), ...errors.map(atRow)].sort((a, b) => (a.line ?? 0) - (b.line ?? 0)),
  };
};
