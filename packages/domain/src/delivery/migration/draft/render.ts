/** The text of a drafted plan: YAML, with comments where its author has to look. */

import { Document, isCollection, isMap, isNode, isPair, isScalar, stringify } from 'yaml';
import { formatDuration } from '../../../contracts/contract/duration/format.ts';
import { planHash } from '../plan/hash.ts';
import { isPlain } from '../plan/plain-tables.ts';
import { exclusionKinds, type Plan } from '../plan/rules.ts';
import type { DraftTable } from './table.ts';
import { textSettingComments } from './text-settings.ts';

export type Notes = {
  /** About the whole plan. */
  open: string[];
  /** In their short form; they take the place of the plan's. */
  tables: readonly DraftTable[];
  /** What the source has and the plan neither migrates nor excludes. */
  unpaired: { tables: string[]; columns: string[]; sequences: string[]; features: string[] };
};

const heads: Partial<Record<keyof Plan | 'plainTables', string>> = {
  site: "id of the customer's site",
  source:
    'connections are named here, never written out: put them with `perennial secret put`, or give env:NAME of the worker',
  plainTables: 'copied with the same table and column names',
  tables: 'tables that need more than their name',
  sequences: 'sequences that no column uses: the target continues where the source stops',
  targetSequences: 'guessed by name: each continues after the values of this column',
  existingRows: 'target tables whose present rows are kept, also after an abort or a rollback',
  largeObjects: 'copied under the same OIDs, and compared',
  application: "the application's role in the target: it gets these grants, and runs the smoke checks",
  exclude: 'not migrated; signers see each reason',
  verify: 'L0 counts, L1 compares checksums, L2 names the rows and columns that differ',
  irreversible: 'columns that lose information',
  rehearsals: 'on a copy, before anything is approved',
  approvals: 'placeholders: the policies by which each gate is signed',
  phases: 'planned durations; a phase that overruns sends a warning',
  cutover:
    'countdownMs: notice to users; freezeMs: longest freeze of the old system; smoke: checks before go-live (add your own)',
  createTarget:
    'DDL that the run applies to a scratch copy for the rehearsal, and to the target once the plan is approved',
  rollback: 'how a rollback handles post-cutover writes',
};

const asComment = (lines: readonly string[]): string =>
  lines
    .flatMap((line) => line.split('\n'))
    .map((line) => ` ${line}`)
    .join('\n');

type Commented = { commentBefore?: string | null; comment?: string | null };

const nodeAt = (doc: Document, path: readonly (string | number)[]): Commented | undefined => {
  const node = doc.getIn(path, true);
  return isNode(node) ? node : undefined;
};

/** A comment of a member stands before its key. */
const commentKeys = (doc: Document): void => {
  if (!isCollection(doc.contents)) return;
  for (const pair of doc.contents.items) {
    if (!isPair(pair) || !isScalar(pair.key)) continue;
    const head = Object.entries(heads).find(([name]) => isScalar(pair.key) && name === pair.key.value)?.[1];
    if (head === undefined) continue;
    pair.key.spaceBefore = true;
    pair.key.commentBefore = asComment([head]);
  }
};

const commentTextSettings = (doc: Document): void => {
  const source = doc.get('source', true);
  if (!isMap(source)) return;
  for (const { key } of source.items)
    for (const [name, comment] of Object.entries(textSettingComments))
      if (isScalar(key) && key.value === name) key.commentBefore = asComment([comment]);
};

/** Uses YAML flow style. */
const flow = (node: unknown): void => {
  if (isCollection(node)) node.flow = true;
};

const layOut = (doc: Document, plan: Plan): void => {
  for (const [i, table] of plan.tables.entries()) {
    const at = ['tables', i];
    for (const member of ['key', 'upsertKey', 'delta']) flow(doc.getIn([...at, member], true));
    for (const [j, column] of table.columns.entries()) {
      const path = [...at, 'columns', j];
      flow(doc.getIn(column.rules ? [...path, 'value'] : path, true));
      for (const k of column.rules?.keys() ?? []) flow(doc.getIn([...path, 'rules', k], true));
    }
  }
  for (const i of plan.verify.totals?.keys() ?? [])
    for (const member of ['title', 'source', 'target'])
      flow(doc.getIn(['verify', 'totals', i, member], true));
  for (const name of ['countdownMs', 'freezeMs', 'reverseWindowMs'] as const) {
    const ms = plan.cutover?.[name];
    if (ms !== undefined) doc.setIn(['cutover', name], formatDuration(ms));
  }
  for (const list of ['checklist', 'smoke'] as const)
    for (const i of plan.cutover?.[list]?.keys() ?? []) flow(doc.getIn(['cutover', list, i], true));
  for (const [phase, planned] of Object.entries(plan.phases ?? {})) {
    const { plannedMs } = planned;
    if (plannedMs !== undefined) doc.setIn(['phases', phase, 'plannedMs'], formatDuration(plannedMs));
    flow(doc.getIn(['phases', phase], true));
  }
};

/** Lists of names are wrapped here, because the serializer would put each name on a line of its own. */
const nameList = (names: readonly string[], indent: string): string => {
  const lines = [''];
  for (const name of names) {
    const item = stringify([name], {
      collectionStyle: 'flow',
      flowCollectionPadding: false,
      lineWidth: 0,
    }).trim();
    const text = item.includes('\n') ? JSON.stringify(name) : item.slice(1, -1);
    const line = lines.pop() ?? '';
    lines.push(
      ...(line === '' ? [text] : `${line}${text}`.length > 110 ? [`${line},`, text] : [`${line}, ${text}`]),
    );
  }
  return lines.length === 1
    ? `[${lines[0]}]`
    : `[\n${lines.map((line) => `${indent}  ${line}\n`).join('')}${indent}  ]`;
};

/** These are not excluded on the author's behalf: `validate` fails until somebody gives a reason. */
const exclusionHint = (lists: Notes['unpaired']): string[] => {
  const lines = Object.entries(lists).flatMap(([kind, names]) =>
    names.length > 0 ? [`${kind}: ${nameList(names, '    ')}`] : [],
  );
  if (lines.length === 0) return [];
  const intro =
    'These have no place in the target. Map them, or add this entry to `exclude` and give the reason:';
  return [intro, 'exclude:', '  - reason:', ...lines.map((line) => `    ${line}`)];
};

const isBare = ({ table, head, open }: DraftTable): boolean =>
  isPlain(table) && head === undefined && open.length === 0;

export const renderDraft = (whole: Plan, notes: Notes): string => {
  const listed = notes.tables.filter((one) => !isBare(one));
  const plainTables = notes.tables.filter(isBare).map(({ table }) => table.name);
  const plan = { ...whole, tables: listed.map(({ table }) => table) };
  const members = Object.entries(plan).flatMap(([name, value]): [string, unknown][] => {
    if (name !== 'tables' || plainTables.length === 0) return [[name, value]];
    return [
      ['plainTables', plainTables],
      ...(listed.length > 0 ? [[name, value] satisfies [string, unknown]] : []),
    ];
  });
  const doc = new Document(Object.fromEntries(members), { aliasDuplicateObjects: false });
  doc.commentBefore = asComment([
    'A draft: every line is a guess until its author has looked at it. Check it with `perennial migrate validate`.',
    ...notes.open,
    ...exclusionHint(notes.unpaired),
  ]);
  commentKeys(doc);
  commentTextSettings(doc);
  layOut(doc, plan);
  for (const [i, { table, head, notes: byColumn, open }] of listed.entries()) {
    const node = nodeAt(doc, ['tables', i]);
    if (node && head !== undefined) node.commentBefore = asComment([head]);
    if (node && open.length > 0) node.comment = asComment(open);
    for (const [j, { to }] of table.columns.entries()) {
      const [column, lines] = [nodeAt(doc, ['tables', i, 'columns', j]), byColumn.get(to)];
      if (column && lines) column.commentBefore = asComment(lines);
    }
  }
  const lists = [
    { path: ['plainTables'], names: plainTables },
    { path: ['sequences'], names: plan.sequences ?? [] },
    ...(plan.application?.grants ?? []).flatMap(({ privileges, tables = [] }, i) => [
      { path: ['application', 'grants', i, 'privileges'], names: privileges },
      { path: ['application', 'grants', i, 'tables'], names: tables },
    ]),
    ...(plan.exclude ?? []).flatMap((one, i) =>
      exclusionKinds.map((kind) => ({ path: ['exclude', i, kind], names: one[kind] ?? [] })),
    ),
  ].filter(({ names }) => names.length > 0);
  // The marker cannot occur in the plan's own text.
  const marker = `list-${planHash(whole)}-`;
  for (const [i, { path }] of lists.entries()) doc.setIn(path, `${marker}${i}`);
  return doc
    .toString({ lineWidth: 0, flowCollectionPadding: true })
    .replaceAll(new RegExp(`${marker}(\\d+)`, 'g'), (_, i: string) => {
      const { path = [], names = [] } = lists[Number(i)] ?? {};
      return nameList(names, '  '.repeat(path.length - 1));
    });
};
