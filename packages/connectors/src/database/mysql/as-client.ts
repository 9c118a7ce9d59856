/** Runs a plan's SQL as the source's own clients would: in their time zone, and without overlooking a warning. */
import { stretchesOf } from '@perennial/domain/contracts/calendar/zone';
import { msg } from '@perennial/messages/message';
import { SourceError } from '../source-error.ts';
import { literal } from './identifier.ts';
import { type MysqlSession, textRows } from './session.ts';

/** Without `timeZone`, the server's applies. */
export type AsClient = { timeZone?: string | undefined };

/** SQLSTATE's data exception, which a run does not retry. */
const dataException = '22000';

const offsetText = (ms: number): string =>
  `${ms < 0 ? '-' : '+'}${new Date(Math.abs(ms)).toISOString().slice(11, 16)}`;

/** Most servers have no tables of named zones. Their own zone will do if it has the same offsets, and so will a fixed one. */
const zoneSql = async (client: MysqlSession, timeZone: string): Promise<string> => {
  const stretches = stretchesOf(timeZone, new Date().getUTCFullYear());
  const matches = (zone: string): string =>
    stretches
      .map(({ from, to, offset }) => {
        const at = literal(new Date((from + to) / 2).toISOString().slice(0, 10));
        return `TIMESTAMPDIFF(SECOND, ${at}, CONVERT_TZ(${at}, '+00:00', ${zone})) = ${offset / 1_000}`;
      })
      .join(' AND ');
  const zones = ['@@global.time_zone', literal(timeZone), literal(offsetText(stretches[0]?.offset ?? 0))];
  const [fits = []] = await textRows(client, `SELECT ${zones.map(matches).join(', ')}`);
  const zone = zones[fits.indexOf('1')];
  if (zone === undefined) throw new SourceError(msg('values.unknownZone', { timeZone }), dataException);
  return zone;
};

export const actAsClient = async (client: MysqlSession, { timeZone }: AsClient): Promise<void> => {
  const zone = timeZone === undefined ? '@@global.time_zone' : await zoneSql(client, timeZone);
  // Notes could fill the list of warnings, and a division by zero would not appear in it.
  await textRows(client, `SET sql_notes = 0, sql_mode = 'ERROR_FOR_DIVISION_BY_ZERO', time_zone = ${zone}`);
  // Reading a table clears the warnings of these statements.
  await textRows(client, 'SELECT 1 FROM (SELECT 1) AS one');
};

/** Ambiguous names in GROUP BY, deprecated syntax and character sets, and the optimizer's remarks. */
const notAboutValues = ['1052', '1287', '1681', '1739', '3170', '3719', '3778'];

/** Call it right after the statement. MySQL reads `1,200` as 1, with only a warning. */
export const refuseWarnings = async (client: MysqlSession): Promise<void> => {
  const warning = (await textRows(client, 'SHOW WARNINGS')).find(
    ([, code]) => !notAboutValues.includes(code ?? ''),
  );
  if (warning) throw new SourceError(msg('values.warning', { detail: warning[2] ?? '' }), dataException);
};

/** A TIMESTAMP in UTC, whatever the session's zone. A local time could be ambiguous. */
export const inUtc = (column: string): string =>
  `IF(UNIX_TIMESTAMP(${column}) > 0, TIMESTAMP'1970-01-01 00:00:00' + INTERVAL UNIX_TIMESTAMP(${column}) SECOND, ${column})`;
