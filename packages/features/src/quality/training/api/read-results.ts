/** Reads a session's results from a CSV or Excel file. They cannot be changed later, so nothing is guessed. */

import type { Person } from '@perennial/domain/customers/register/schema';
import { type FieldFault, invalid } from '@perennial/domain/errors';
import { halfWidth } from '@perennial/domain/input/half-width';
import { type Message, msg } from '@perennial/messages/message';
import { cutNumberMessage, isCutNumber } from '@perennial/tabular/cell-text';
import { placed, TableError } from '@perennial/tabular/error';
import type { Note } from '@perennial/tabular/grid';
import type { TableRow } from '@perennial/tabular/read-body';
import { readTable, type TableOptions } from '@perennial/tabular/read-table';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import { maxAttendees } from '../rules.ts';

const headings = {
  person: ['工号', '账号', '人员', '人员编号', '员工编号', 'id', 'person id', 'employee id'],
  name: ['姓名', '学员', '学员姓名', '员工姓名', '参训人员', 'attendee', 'trainee', 'full name'],
  email: ['邮箱', '电子邮箱', 'email address'],
  score: ['成绩', '分数', '得分', '总分', '考核成绩', '考试成绩', '培训成绩', 'mark', 'points'],
  attended: ['出勤', '出勤情况', '签到', '是否出席', '是否参加', 'attendance', 'present'],
};
const personColumns = ['person', 'name', 'email'] as const;
type Values = TableRow<keyof typeof headings>['values'];
type Attendee = { id: string; name: string; keys: string[] };
type Result = { person: string; name: string; score: number | null };

const absent = /^(absent|no[ -]show|缺席|缺考|缺勤|请假|未参加|未到|未签到)$/i;

const scoreOf = ({ score = '', attended = '' }: Values): number | null | Message => {
  const text = halfWidth(score).replace(/\s*(分|%|\/\s*100)$/, '');
  if (absent.test(text)) return null;
  if (absent.test(attended) || /^(no?|false|0|否|×)$/i.test(attended))
    return /^[-–—/0]?$/.test(text) ? null : msg('training.absentWithScore', { score });
  const value = /^\+?\d+(\.\d+|,\d\d?)?(e\+\d+)?$/i.test(text) ? Number(text.replace(',', '.')) : undefined;
  return value !== undefined && value <= 100 ? value : msg('training.badScore', { score });
};

/** Cells that fit no attendee, such as the customer's own staff numbers, do not count. The others must agree. */
const attendeeOf = ({ person, name, email }: Values, attendees: readonly Attendee[]): Attendee | Message => {
  const cells = [person, name, email].flatMap((cell) => cell || []);
  const matches = cells
    .map(nameKey)
    .map((key) => attendees.filter(({ keys }) => keys.includes(key)))
    .filter(({ length }) => length > 0);
  if (matches.length === 0 && person && isCutNumber(person)) return cutNumberMessage(person);
  if (matches.length === 0) return msg('training.notAttendee', { person: `"${cells.join(' ')}"` });
  const [found, another] = attendees.filter((one) => matches.every((some) => some.includes(one)));
  return found && !another ? found : msg('training.whichAttendee', { person: cells.join(' ') });
};

/** @throws DomainError `request.invalid` with the line of every bad row. */
export const readResults = async (
  bytes: Uint8Array,
  people: readonly Person[],
  options: Pick<TableOptions<string>, 'encoding' | 'sheet'>,
): Promise<{ results: Result[]; ignored: Note[] }> => {
  const { header, rows, notes, placeOf } = await readTable(bytes, {
    ...options,
    headings,
    required: ['score'],
    mayLoseDigits: ['person'],
    maxRows: maxAttendees,
  });
  const [personColumn] = personColumns.filter((column) => header.columns.includes(column));
  if (personColumn === undefined)
    throw new TableError('header', placed(placeOf('person'), msg('training.noPersonColumn')), header.line);
  // A bilingual name such as "王芳 Wang Fang" is also known by either half.
  const attendees = people.map(({ id, name, contacts }) => ({
    id,
    name,
    keys: [id, name, ...name.split(/(?<=[^ -~]) (?=[a-z])/i), contacts.email ?? id].map(nameKey),
  }));
  const results: Result[] = [];
  const errors: FieldFault[] = [];
  for (const { line, values } of rows) {
    const namedIn = personColumns.find((column) => values[column]) ?? personColumn;
    const fail = (path: '/person' | '/score', message: Message): void => {
      const place = placeOf(path === '/score' ? 'score' : namedIn);
      errors.push({ path, line, code: 'invalid', ...placed(place, message) });
    };
    const [attendee, score] = [attendeeOf(values, attendees), scoreOf(values)];
    if (!('id' in attendee)) fail('/person', attendee);
    else if (results.some(({ person }) => person === attendee.id))
      fail('/person', msg('training.notAttendee', { person: attendee.name }));
    else if (score !== null && typeof score === 'object') fail('/score', score);
    else results.push({ person: attendee.id, name: attendee.name, score });
  }
  if (errors.length > 0) throw invalid(errors);
  return { results, ignored: notes };
};
