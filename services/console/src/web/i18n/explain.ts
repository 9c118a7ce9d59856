/**
 * Explains stored evidence that only a machine could read: checksums and SQLSTATE codes. Signatures cover the stored
 * text, so it is reworded here, when it is shown.
 */
import { type DeliveryTranslate, useDeliveryT } from './delivery.ts';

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

const hash = '[^"“”]*[0-9a-f]{16}[^"“”]*';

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

/** PostgreSQL's English messages, by SQLSTATE. */
const serverMessages: Record<string, Rewording> = {
  23503: [
    /Key \((.+?)\)=\((.*)\) is not present in table "(.+)"/s,
    (d, columns = '', value = '', parent = '') => d('explain.missingParent', { columns, value, parent }),
  ],
  23505: [
    /Key \((.+?)\)=\((.*)\) already exists/s,
    (d, columns = '', value = '') => d('explain.duplicate', { columns, value }),
  ],
  23502: [/null value in column "(.+?)"/, (d, column = '') => d('explain.notNull', { column })],
  23514: [/violates check constraint "(.+?)"/, (d, name = '') => d('explain.check', { name })],
  22001: [/value too long for type (.+)/, (d, type = '') => d('explain.tooLong', { type })],
};

/** Why a row was quarantined. A message that is not recognised, such as one in the server's own language, is kept. */
export const explainRejection = (
  d: DeliveryTranslate,
  { rule, column, message }: { rule: string; column?: string; message: string },
): string => {
  const code = /^target\.(\w{5})$/.exec(rule)?.[1];
  const text = [column, message].filter(Boolean).join(': ');
  if (code === undefined) return d('explain.byRule', { text, rule });
  const [pattern, reword] = serverMessages[code] ?? [];
  const found = pattern?.exec(message);
  // The load writes its own sentence for a missing parent, which already names the violation.
  const detail =
    found && reword
      ? reword(d, ...found.slice(1))
      : text.replace(/Foreign key violation: |违反外键约束：/, '');
  return d('explain.refused', { violation: sqlStateName(d, code), detail });
};

export const useExplain = (titles?: ReadonlyMap<string, string>): ((text: string) => string) => {
  const d = useDeliveryT();
  return (text) => explain(d, text, titles);
};
