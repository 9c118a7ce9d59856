/** The verdict on a site's data. Its evidence always says what was read, and what was not. */

import { asEvidence, type Message, msg, multiline, type Text } from '@perennial/messages/message';
import type { MayChange } from '../../site-data/rules.ts';
import { fileCount } from '../loss/rules.ts';
import { fileLines, keptLines } from '../loss/text.ts';
import type { Comparison } from '../site/rules.ts';
import { judgeObjects, objectDeclarationOf } from './declared-objects.ts';
import { declarationOf, exceededLimit, isUncounted, undeclared } from './declared-rows.ts';
import { droppedUnread } from './deletions.ts';
import { type Expectation, localNames } from './expectation.ts';
import { mergeNames, qualified } from './names.ts';
import { idOf } from './object-differences.ts';
import type { Findings } from './reach.ts';
import {
  type DatabaseChanges,
  type DataChanges,
  type DataReading,
  databasesIn,
  hiddenTypesIn,
} from './reading.ts';
import { staleLines } from './stale-names.ts';
import { coverageOf, losesRows, objectLines, tableLines } from './text.ts';

/** `inexact`: a rollback left a difference that repeating it cannot repair, so users return but it is not verified. */
type Lines = Record<'refused' | 'drafted' | 'inexact' | 'deleted' | 'declared' | 'unchecked', Text[]>;

const headed = (heading: Text, lines: Text[]): Text[] => (lines.length > 0 ? [heading, ...lines] : []);

const linesOf = (changes: DatabaseChanges, expectation: Expectation): Lines => {
  const { database, tables } = changes;
  const { after, drafts } = expectation;
  const open = undeclared(tables, localNames(expectation, expectation.declared, database));
  const { rounded = [], other = [] } = Object.groupBy(open, (one) =>
    one.isRounded && after === 'restore' ? 'rounded' : 'other',
  );
  const allowed = tables.filter(({ name }) => !open.some((one) => one.name === name));
  const objects = judgeObjects(changes, expectation);
  const own = (objects.own ?? []).flatMap((one) => [
    ...objectLines(database, [one]),
    msg('comparison.own', { name: idOf(one) }),
  ]);
  const lines: Lines = {
    refused: [...own, ...objectLines(database, objects.broken)],
    drafted: [],
    inexact: [
      ...tables
        .filter(({ name }) => rounded.some((one) => one.name === name))
        .map(({ name, columns }) => msg('comparison.rounded', { table: qualified(database, name), columns })),
      ...headed(msg('comparison.accessDiffers'), objectLines(database, objects.access)),
      ...headed(msg('comparison.reworded'), objectLines(database, objects.reworded)),
    ],
    deleted: [
      ...tableLines(database, allowed.filter(losesRows)),
      ...(after === 'upgrade' ? droppedUnread(changes) : []).map((name) =>
        msg('data.droppedUnread', { table: qualified(database, name) }),
      ),
    ],
    declared: [
      ...tableLines(
        database,
        allowed.filter((one) => !losesRows(one)),
      ),
      ...objectLines(database, objects.declared),
    ],
    unchecked: objectLines(database, objects.unchecked),
  };
  lines[drafts === 'all' ? 'drafted' : 'refused'].push(...tableLines(database, other));
  for (const limit of other.flatMap((one) => exceededLimit(expectation.declared, one) ?? []))
    lines.refused.push(msg('comparison.overLimit', { ...limit, table: qualified(database, limit.table) }));
  lines[drafts ? 'drafted' : 'refused'].push(...objectLines(database, objects.undeclared));
  return lines;
};

const uncountedIn = ({ databases }: DataChanges, expectation: Expectation): Message[] => {
  const names = databases.flatMap(({ database, tables }) => {
    const declared = localNames(expectation, expectation.declared, database);
    return tables
      .filter((one) => isUncounted(one, declared) && undeclared([one], declared).length === 0)
      .map(({ name }) => name);
  });
  return names.length > 0 ? [msg('comparison.uncounted', { names: [...new Set(names)] })] : [];
};

type Compared = Findings & { earlier: DataReading | undefined; now: DataReading; changes: DataChanges };
type Evaluation = Comparison & { failures: Text[]; warnings: Message[] };

export const evaluateData = (compared: Compared, expectation: Expectation): Evaluation => {
  const { earlier, now, changes, faults, details = [] } = compared;
  const { databases, files, gaps } = changes;
  const isRestore = expectation.after === 'restore';
  const judged = databases.map((one) => linesOf(one, expectation));
  const all = (kind: keyof Lines): Text[] => judged.flatMap((lines) => lines[kind]);
  const [refused, drafted] = [all('refused'), all('drafted')];
  if (files && fileCount(files) > 0)
    (expectation.drafts === 'all' ? drafted : refused).push(...fileLines(files));
  const inexact = [...all('inexact'), ...keptLines(files)];

  const [failures, warnings] = [[...changes.failures], [...compared.warnings]];
  // Missing counts block only a site that is able to list its rows.
  const listsRows = [...databasesIn(now).values()].some(
    (one) => one.listingError || one.tables.some(({ listed }) => listed),
  );
  (listsRows ? failures : warnings).push(...uncountedIn(changes, expectation));

  const stale = staleLines(now, expectation);
  if (stale.length > 0) warnings.push(msg('comparison.stalePrograms', { count: stale.length }));

  const notes = [
    ...failures,
    ...warnings,
    ...stale,
    ...details,
    ...gaps,
    ...coverageOf(expectation, now, earlier),
  ];
  const result = (verdict: Comparison['verdict'], lines: Text[], last: Text[] = []): Evaluation => ({
    verdict,
    failures,
    warnings,
    ...asEvidence(multiline([...lines, ...inexact, ...notes, ...last])),
  });
  if (faults.length + refused.length > 0)
    return result(
      'failed',
      [...faults, ...headed(msg(isRestore ? 'data.notRestored' : 'data.undeclared'), refused)],
      all('deleted'),
    );
  const lacksConnection = gaps.some(({ message }) => message === msg('data.noConnection').message);
  if (failures.length + inexact.length > 0 || lacksConnection)
    return result('inconclusive', [], all('deleted'));
  const unexpected = [
    ...headed(msg('data.rehearsed'), drafted),
    ...headed(msg('comparison.unrehearsed'), all('unchecked')),
  ];
  // Summaries are cut off at the end, so declared changes come after the limits, unless they delete data.
  if (unexpected.length > 0) return result('passed', [...all('deleted'), ...unexpected], all('declared'));
  if (all('deleted').length + all('declared').length > 0 || files?.declared)
    return result(
      'passed',
      [
        files?.declared
          ? msg('comparison.asDeclared', { files: files.declared })
          : msg('comparison.onlyDeclared'),
        ...all('deleted'),
      ],
      all('declared'),
    );
  return result('passed', [msg(isRestore ? 'data.equal' : 'data.unchanged')]);
};

/** It names no database, so that it serves every database of every site. */
export const draftOf = (
  now: DataReading,
  { databases, files }: DataChanges,
  expectation: Expectation,
): MayChange | undefined => {
  const { drafts, declared, data } = expectation;
  if (!drafts) return undefined;
  const unseen = hiddenTypesIn(now).map((type) => ({ objects: [`${type} *`] }));
  const objects = databases.map(
    (one) => one.objects && objectDeclarationOf(judgeObjects(one, expectation).undeclared ?? []),
  );
  const schema = mergeNames(...objects, ...unseen, { files: files?.configuration });
  if (drafts === 'schema') return schema;
  const rows = databases.map(({ database, tables }) =>
    declarationOf(tables, localNames(expectation, declared, database)),
  );
  return mergeNames(schema, ...rows, {
    files: files && fileCount(files) > files.paths.length ? data?.folders : files?.paths,
  });
};
