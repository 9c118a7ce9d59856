/**
 * Explains stored evidence that only a machine could read: checksums and SQLSTATE codes. Signatures cover the stored
 * text, so it is reworded here, when it is shown.
 */

import type { DeliveryTranslate } from './pages.ts';

/** https://www.postgresql.org/docs/current/errcodes-appendix.html */
const sqlStates = [
  '23502',
  '23503',
  '23505',
  '23514',
  '23P01',
  '22001',
  '22003',
  '22007',
  '22008',
  '22021',
  '22P02',
  'P0001',
] as const;

const sqlStateName = (d: DeliveryTranslate, code: string): string =>
  d(`sqlState.${sqlStates.find((one) => one === code) ?? 'other'}`, { code });

const hash = '[^"“”;；。]*[0-9a-f]{16}[^"“”;；。]*';

type Rewording = readonly [pattern: RegExp, text: (d: DeliveryTranslate, ...groups: string[]) => string];

/** Evidence arrives in English or Chinese, or in the words of an earlier release. */
const rewordings: readonly Rewording[] = [
  [
    new RegExp(
      `The value is "${hash}", but was "${hash}" before the upgrade\\.|当前值为“${hash}”，升级前为“${hash}”。|"${hash}", before the upgrade "${hash}"`,
      'g',
    ),
    (d) => d('explain.dataChanged'),
  ],
  [
    new RegExp(`The value "${hash}" is unchanged\\.|值“${hash}”与升级前一致。|"${hash}" as before`, 'g'),
    (d) => d('explain.dataUnchanged'),
  ],
  [/\btarget\.(\d[0-9A-Z]{4}|P0\d{3})\b/g, (d, code = '') => sqlStateName(d, code)],
  [
    new RegExp(
      `^(?:The command printed "${hash}"\\.|命令输出“${hash}”。|The query returned ${hash}\\.|查询结果为 ${hash}。)$`,
      'g',
    ),
    (d) => d('explain.checksumRecorded'),
  ],
  // The texts of the change that an upgrade opens for itself.
  [/^Rehearsal at (\S+), there and back$/g, (d, site = '') => d('explain.upgradeRehearsal', { site })],
  [/^Everything measured before was the same afterwards$/g, (d) => d('explain.upgradeRehearsed')],
  [/^Step by step or from the snapshot, as rehearsed; .*/g, (d) => d('explain.upgradeRollback')],
  [/^Step by step or from the snapshot, not rehearsed; .*/g, (d) => d('explain.unrehearsedRollback')],
  [/^No rehearsal$/g, (d) => d('explain.noRehearsal')],
  [/^The plan needs the customer’s waiver instead$/g, (d) => d('explain.waiver')],
  [/^done$/g, (d) => d('explain.done')],
  [/as the plan's own user: no row/g, (d) => d('explain.noRow')],
  [
    /the source has (\d+) rows(?: now)?, (\d+) were read/g,
    (d, rows = '', read = '') => d('explain.rowCounts', { rows, read }),
  ],
];

/** `titles` replaces the ids of steps and checks that start a part of the text, as in `stock: …`. */
export const explain = (
  d: DeliveryTranslate,
  text: string,
  titles: ReadonlyMap<string, string> = new Map(),
): string =>
  rewordings
    .reduce(
      (result, [pattern, reword]) =>
        result.replace(pattern, (_, ...groups: string[]) => reword(d, ...groups)),
      text,
    )
    .replace(/(?<=^|[.;] |[。；])[a-z0-9-]+(?=: |：)/g, (id) => titles.get(id) ?? id);

/** A rehearsal loads into a scratch schema, whose name means nothing to the reader. */
const missingParent = (d: DeliveryTranslate, columns = '', value = '', table = ''): string =>
  d('explain.missingParent', { columns, value, parent: /"([^"]+)"$/.exec(table)?.[1] ?? table });

/** PostgreSQL's English messages, and the load's own sentence for a missing parent in both languages. */
const refusals: readonly Rewording[] = [
  [/Key \((.+?)\)=\((.*)\) is not present in table (".+")/s, missingParent],
  [/Foreign key violation: (.+?) = (.*) does not exist in (.+)\.$/s, missingParent],
  [
    /违反外键约束：(.+?) 中不存在 (.+?) = (.*)。$/s,
    (d, table, columns, value) => missingParent(d, columns, value, table),
  ],
  [
    /Key \((.+?)\)=\((.*)\) already exists/s,
    (d, columns = '', value = '') => d('explain.duplicate', { columns, value }),
  ],
  [/null value in column "(.+?)"/, (d, column = '') => d('explain.notNull', { column })],
  [/violates check constraint "(.+?)"/, (d, name = '') => d('explain.check', { name })],
  [/value too long for type (.+)/, (d, type = '') => d('explain.tooLong', { type })],
];

/** Why a row was quarantined. A message that is not recognised, such as one in the server's own language, is kept. */
export const explainRejection = (
  d: DeliveryTranslate,
  { rule, column, message }: { rule: string; column?: string; message: string },
): string => {
  const code = /^target\.(\w{5})$/.exec(rule)?.[1];
  const text = [column, message].filter(Boolean).join(': ');
  if (code === undefined) return d('explain.byRule', { text, rule });
  const [detail = text] = refusals.flatMap(([pattern, reword]) => {
    const found = pattern.exec(message);
    return found ? reword(d, ...found.slice(1)) : [];
  });
  return d('explain.refused', { violation: sqlStateName(d, code), detail });
};
