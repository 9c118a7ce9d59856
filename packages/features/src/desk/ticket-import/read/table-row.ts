/** Turns a row of a CSV or Excel file into a ticket. */

import type { ColumnMap } from '@perennial/domain/desk/ticket-import/column-map';
import type { System } from '@perennial/domain/desk/ticket-import/systems';
import { type Field, isBlank, synonyms } from '@perennial/domain/desk/ticket-import/vocabulary';
import type { FieldFault } from '@perennial/domain/errors';
import { type Message, msg } from '@perennial/messages/message';
import type { FileRow } from '@perennial/tabular/stream/table-file';
import { type Columns, valueMapper } from './column-map.ts';
import type { Entry, Warn } from './entry.ts';
import type { Account } from './jira-accounts.ts';
import { fromJiraMarkup, fromZentaoMarkup } from './markup.ts';
import { readTime, type TimeOptions } from './times.ts';
import { type Choice, known, plainNumber, readRating } from './values.ts';

export type TableContext = {
  header: readonly string[];
  columns: Columns;
  map: ColumnMap;
  times: TimeOptions;
  system: System | undefined;
  /** By Jira's account ID. */
  accounts: ReadonlyMap<string, Account>;
  /** Whether `--attachments` was given. */
  hasFiles: boolean;
  warn: Warn;
};

/** Jira's comments and attachments start with `date;author;`. */
export const stamped = /^(?<at>\s*\d[^;\r\n]{5,40});(?<author>[^;\r\n]{0,254});(?<rest>.*)$/s;

export const rowReader = ({
  header,
  columns,
  map,
  times,
  system,
  accounts,
  hasFiles,
  warn,
}: TableContext): ((row: FileRow) => Entry) => {
  const mapValue = valueMapper(map, system);
  const isJira = system?.source === 'jira';
  const isZentao = system?.source === 'zentao';
  const tagSeparator = system?.source === 'zendesk' ? /[\s,]+/ : /\s*[,;，；、|\r\n]\s*/;
  /** The map may name an account by its ID or by its name. */
  const nameOf = (account: string): string => {
    const mapped = mapValue('assignee', account);
    return mapped === account ? mapValue('assignee', accounts.get(account)?.name ?? account) : mapped;
  };
  const readable = (text: string): string => {
    if (isJira) return fromJiraMarkup(text, nameOf);
    return isZentao ? fromZentaoMarkup(text) : text;
  };
  /** ZenTao writes a value with its ID, and a module as a path: `/库存/盘点(#12)`. */
  const cellValue = (field: Field, cell: string): string => {
    const mapped = mapValue(field, cell);
    if (!system || isJira || mapped !== cell) return mapped;
    if (field === 'id') return plainNumber(cell);
    if (!isZentao) return cell;
    const name = cell.replace(/\(#[\w.-]*\)$/, '').replace(/^\/([^/]*).*/, '$1');
    return mapValue(field, field === 'level' ? plainNumber(name) : name);
  };
  return ({ line, progress, cells, dates = cells, fault }) => {
    if (fault) return { line, progress, ticket: {}, errors: [{ path: '', code: 'row', ...fault }] };
    const errors: FieldFault[] = [];
    const fail = (field: string, code: string, message: Message): undefined =>
      void errors.push({ path: `/${field}`, ...message, code });
    const all = (field: Field): string[] =>
      columns[field]
        .map((i) => (field.endsWith('At') ? dates : cells)[i] ?? '')
        .filter((cell) => cell !== '');
    const value = (field: Field): string | undefined => {
      const cell = all(field)
        .map((one) => cellValue(field, one))
        .find((one) => !isBlank(one));
      // The server applies the default customer, site and module, which depend on each other.
      return cell ?? (['customer', 'site', 'module'].includes(field) ? undefined : map.defaults[field]);
    };
    const unknown = (field: Choice, cell: string) => ({
      field,
      value: cell,
      allowed: Object.keys(synonyms[field]),
    });
    const choice = (field: Choice, strict = false): string | undefined => {
      const cell = value(field);
      if (cell === undefined || known(field, cell) !== undefined) return known(field, cell);
      if (strict) return fail(field, 'unknown', msg('ticketImport.unknownValue', unknown(field, cell)));
      warn(msg('ticketImport.valueIgnored', unknown(field, cell)), line);
      return known(field, map.defaults[field]);
    };
    const time = (field: string, cell: string | undefined): string | undefined => {
      const read = cell === undefined ? undefined : readTime(cell, times);
      return typeof read === 'object' ? fail(field, read.code, read) : read;
    };
    const unstamp = (
      field: Field,
      cell: string,
    ): { at?: string | undefined; author?: string | undefined; fromHint?: Account['side']; rest: string } => {
      const { at, author = '', rest = '' } = stamped.exec(cell)?.groups ?? {};
      const read = at === undefined ? undefined : readTime(at, times);
      if (read === undefined || (typeof read === 'object' && read.code === 'date' && !isJira))
        return { rest: cell };
      const account = author.trim();
      const name = nameOf(account);
      if (/^(\w+:)*[\da-f:-]{24,}$/.test(name)) warn(msg('ticketImport.unknownAccount', { account }), line);
      return { at: time(field, at), author: name || undefined, fromHint: accounts.get(account)?.side, rest };
    };

    const closedAt = time('closedAt', value('closedAt'));
    // Jira gives a custom status one of three categories. Without any status, a closing time says enough.
    const implied = value('state') === undefined && closedAt !== undefined ? 'closed' : undefined;
    const state =
      known('state', value('state')) ??
      known('state', value('stateCategory')) ??
      implied ??
      choice('state', true);
    if (state === undefined && value('state') === undefined)
      fail('state', 'required', msg('ticketImport.noState'));

    const messagesOf = (field: Field, visibility: string): object[] =>
      all(field)
        .filter((cell) => !isBlank(cell))
        .flatMap((cell) => {
          if (field === 'replies' && !map.columns.replies && /^\d{1,4}$/.test(cell)) {
            warn(msg('ticketImport.replyCount'), line);
            return [];
          }
          const { rest, ...stamp } = unstamp(field, cell);
          return { ...stamp, visibility, text: readable(rest) };
        });
    const details = columns.details
      .flatMap((i) => (isBlank(cells[i] ?? '') ? [] : [`${header[i]}: ${readable(cells[i] ?? '')}`]))
      .join('\n');
    const id = value('id');
    /** Nothing says who may see a file, so each becomes a message like a comment. */
    const files = all('attachments')
      .filter((cell) => !isBlank(cell))
      .map((cell): object => {
        const { rest, ...stamp } = unstamp('attachments', cell);
        const message = { ...stamp, visibility: map.commentVisibility };
        const [, name, url] = /^(?:(.*);)?(\w+:\/\/[^;]*)$/s.exec(rest) ?? [];
        if (url === undefined) {
          const paths = rest.split(/\s*[;；|\r\n]\s*/).filter((path) => path !== '');
          return { ...message, attachments: paths.map((path) => ({ path })) };
        }
        if (hasFiles && name !== undefined)
          return { ...message, attachments: [{ name, path: `${id}/${name}` }] };
        warn(msg('ticketImport.linkKept'), line);
        return { ...message, text: name === undefined ? url : `${name}\n${url}` };
      });
    const ratingCell = value('rating');
    const rating = readRating(ratingCell ?? '');
    if (ratingCell !== undefined && rating === undefined)
      warn(
        msg('ticketImport.valueIgnored', {
          field: 'rating',
          value: ratingCell,
          allowed: ['1', '2', '3', '4', '5'],
        }),
        line,
      );

    const ticket = {
      id,
      state,
      rating,
      title: all('title')[0] ?? map.defaults.title,
      description: all('description').map(readable).join('\n\n'),
      type: choice('type'),
      impact: choice('impact'),
      urgency: choice('urgency'),
      channel: choice('channel'),
      // The level decides an open ticket's deadlines.
      level: choice('level', state === 'open'),
      customer: value('customer'),
      site: value('site'),
      // ZenTao's modules are a tree for each product, which rarely equals the vendor's list.
      [isZentao ? 'moduleHint' : 'module']: value('module'),
      assignee: value('assignee'),
      requester: { name: value('requester'), email: value('requesterEmail'), phone: value('requesterPhone') },
      tags: [...all('tags'), map.defaults.tags ?? '']
        .flatMap((cell) => cell.split(tagSeparator))
        .filter((tag) => !isBlank(tag)),
      openedAt: time('openedAt', value('openedAt')),
      closedAt: closedAt ?? (state === 'open' ? undefined : time('updatedAt', value('updatedAt'))),
      messages: [
        ...messagesOf('comments', map.commentVisibility),
        ...messagesOf('replies', 'public'),
        ...messagesOf('notes', 'internal'),
        ...files,
        ...(details === '' ? [] : [{ at: closedAt, text: details }]),
      ],
    };
    return { line, progress, ticket, errors };
  };
};
