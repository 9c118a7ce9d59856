/** A plan proposed from two schemas, for its author to finish. */

import { defaultTimeZone } from '@perennial/messages/format/zone';
import { standaloneSequences } from '../check/accounting.ts';
import { isComputedOnBothSides, reverseFindings } from '../check/back.ts';
import { isComputed } from '../check/find.ts';
import { orderOf } from '../check/order.ts';
import { featureName } from '../coverage/exclusions.ts';
import { draftTargetSequences } from '../coverage/target-sequences.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { proposeTotals } from '../reconciliation/propose.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { draftApplication, readableTables } from './application.ts';
import { compactTable } from './compact.ts';
import {
  draftSequences,
  featureExclusions,
  openFeatures,
  sequenceExclusions,
  usesLargeObjects,
} from './coverage.ts';
import { draftExistingRows } from './existing-rows.ts';
import { cutoverGates, type DraftOptions, forTarget, frameOf, loadGates } from './frame.ts';
import { exactMatches, matchNames, tablePrefix } from './names.ts';
import { planName } from './plan-name.ts';
import { renderDraft } from './render.ts';
import { sheetNotes } from './sheets.ts';
import { type DraftTable, draftTable, guesses } from './table.ts';

export type Draft = {
  /** With every column written out. `tables` is empty where nothing fits: then the text is no plan yet. */
  plan: Plan;
  /** The same plan in its short form, as YAML with comments: what was guessed, what is open. */
  text: string;
};

type Sides = { source: SchemaInfo; target: SchemaInfo; zone: string };

const nameSide = ({ engine, tables }: SchemaInfo) => {
  const names = tables.filter(({ view }) => !view).map(({ name }) => name);
  const prefix = tablePrefix(names);
  // Ignore a workbook or schema prefix: `stock.items` matches `items`.
  const ownName = (name: string) => (engine === 'mysql' ? undefined : /[.]([^.]+)$/.exec(name)?.[1]);
  return { names, prefix: (name: string) => ownName(name) ?? prefix(name) };
};

/** `open`: the target's tables that have no source. */
const draftTables = (
  sides: Sides,
  { pairs: given, created }: DraftOptions,
): { drafted: DraftTable[]; open: string[] } => {
  const { source, target } = sides;
  const matches = created ? exactMatches([], created.tables) : matchNames(nameSide(source), nameSide(target));
  const { pairs: named, loose, unclear } = matches;
  const renames = new Map(created?.tables.map(({ to, renamed }) => [to, renamed]));
  const views = source.tables.flatMap(({ name, view }): [string, string][] => (view ? [[name, name]] : []));
  const pairs = new Map([...views, ...named, ...(given ?? [])]);
  const sources = new Map(source.tables.map((table) => [table.name, table]));
  const taken = new Set<string>();
  const drafted: DraftTable[] = [];
  const open: string[] = [];
  for (const to of target.tables.filter(({ view }) => !view)) {
    const from = sources.get(pairs.get(to.name) ?? '');
    const name = planName(to.name, taken);
    const one = from
      ? draftTable(from, to, { name, tables: pairs, renamed: renames.get(to.name) }, sides)
      : undefined;
    if (one && (one.table.columns.length > 0 || given?.has(to.name))) {
      taken.add(name);
      const why = given?.has(to.name) ? undefined : loose.get(to.name);
      drafted.push(why === undefined ? one : { ...one, head: guesses[why] });
    } else {
      const like = unclear.get(to.name) ?? (from ? [from.name] : undefined);
      open.push(
        `table of the target without a source: ${to.name}${like ? ` (is it ${like.join(' or ')}?)` : ''}`,
      );
    }
  }
  return { drafted, open };
};

/** By foreign keys, as if every column were mapped: those that are still open will refer to other tables, too. */
const inLoadOrder = (drafted: readonly DraftTable[], target: SchemaInfo): DraftTable[] => {
  const tables = drafted.map(({ table, to }) => ({
    ...table,
    columns: to.columns.map(({ name }) => ({ to: name, value: { constant: null } })),
  }));
  const rank = new Map(
    orderOf({ tables }, target)
      .waves.flat()
      .map((name, i) => [name, i]),
  );
  return drafted.toSorted((a, b) => (rank.get(a.table.name) ?? 0) - (rank.get(b.table.name) ?? 0));
};

/** Later writes of a table that cannot be replicated back are listed, and its author reads why. */
const withReverseMode = (plan: Plan, one: DraftTable, { source, target }: Sides): DraftTable => {
  const findings = reverseFindings({ ...plan, tables: [one.table] }, source, target);
  const why = findings.find(({ level }) => level === 'error');
  return why ? { ...one, table: { ...one.table, back: 'listed' }, open: [...one.open, why.message] } : one;
};

const loadedOnly = ({ table: { delta: _delta, back: _back, ...table }, ...one }: DraftTable): DraftTable => ({
  ...one,
  table,
});

const hasZeroDates = ({ columns }: TablePlan): boolean =>
  columns.some(({ rules }) => rules?.some(({ id }) => id === 'zero-date'));

/** Matches tables and columns by name. Uncertain matches are left unmapped, with a comment. */
export const draftPlan = (source: SchemaInfo, target: SchemaInfo, asked: DraftOptions = {}): Draft => {
  const options = forTarget(asked, source, target);
  const sides = { source, target, zone: options.timeZone ?? defaultTimeZone };
  const { drafted, open } = draftTables(sides, options);
  const sorted = inLoadOrder(drafted, target);
  const tables = sorted.map(({ table }) => table);
  const lossy = sorted.flatMap(({ from, to: into, table: { to, columns } }) => {
    // The source computes these itself, whatever the target has in their copies.
    const computed = from.columns.filter(isComputed).map(({ name }) => name);
    return columns
      .filter((column) => !isComputedOnBothSides(column, from, into))
      .filter(({ lossy, value }) => lossy !== undefined || ('from' in value && computed.includes(value.from)))
      .map((column) => `${to}.${column.to}`);
  });
  const sequences = draftSequences(tables, source, target);
  const paired = draftTargetSequences({ tables, sequences }, target);
  const frame = frameOf(options, source, sides.zone);
  const exclude = [...(options.exclude ?? [])];
  exclude.push(...featureExclusions(openFeatures({ ...frame, exclude }, source)));
  exclude.push(...sequenceExclusions({ ...frame, ...paired, tables, sequences, exclude }, source, target));
  const application = draftApplication(tables, sides, options.appRole);
  const existing = draftExistingRows(tables, target);
  const outline: Plan = {
    ...frame,
    ...(options.loadOnly && { loadOnly: true }),
    ...(options.notInService && { notInService: true }),
    tables,
    ...(existing.tables.length > 0 && { existingRows: existing.tables }),
    ...(tables.some(hasZeroDates) && { zeroDatesAsNull: true }),
    ...(sequences.length > 0 && { sequences }),
    ...paired,
    ...(usesLargeObjects(source) && { largeObjects: true }),
    ...(exclude.length > 0 && { exclude }),
    ...(application && { application }),
    ...(options.loadOnly ? loadGates : cutoverGates(readableTables(tables, application), source, target)),
    ...(lossy.length > 0 && { irreversible: lossy }),
    ...(options.created && { createTarget: options.created.createTarget }),
  };
  const totals = proposeTotals({ plan: outline, source, target });
  if (totals.length > 0) outline.verify = { ...outline.verify, totals };
  const finished = sorted.map((one) =>
    options.loadOnly ? loadedOnly(one) : withReverseMode(outline, one, sides),
  );
  const read = new Set(tables.map(({ from }) => from));
  const unpaired = {
    tables: source.tables.flatMap(({ name, view, columns }) =>
      view || columns.length === 0 || read.has(name) ? [] : [name],
    ),
    columns: finished.flatMap(({ unread }) => unread),
    sequences: standaloneSequences(source).flatMap(({ name }) => (sequences.includes(name) ? [] : [name])),
    features: openFeatures(outline, source).map(featureName),
  };
  if (unpaired.tables.length > 0) open.push(`not migrated from the source: ${unpaired.tables.join(', ')}`);
  if (unpaired.tables.length > 0 && open.length > 1)
    open.push('say which table becomes which, and it is drafted, too: perennial migrate init --pair OLD=NEW');
  open.push(...existing.notes, ...sheetNotes(source.tables));
  if (source.partial)
    open.push('The source user cannot see the whole database, so tables and columns may be missing here.');
  if (options.created && !application)
    open.push(
      'Only the migration user can use the new tables. To draft grants: perennial migrate init --app-role ROLE',
    );
  const short = finished.map((one) => ({ ...one, table: compactTable(outline, one) }));
  return {
    plan: { ...outline, tables: finished.map(({ table }) => table) },
    text: renderDraft(outline, { open, tables: short, unpaired }),
  };
};
