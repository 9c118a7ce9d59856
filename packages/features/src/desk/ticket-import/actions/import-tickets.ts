/** Imports one batch of tickets. A bad ticket is reported and does not stop the others. */

import type { TicketInput } from '@perennial/definitions/desk/ticket/contract';
import { writerOf } from '@perennial/domain/desk/ticket/turn/rules';
import { ownSource } from '@perennial/domain/desk/ticket-import/export';
import {
  type ExchangeTicket,
  exchangeTicket,
  type ImportDefaults,
  maxTicketBytes,
} from '@perennial/domain/desk/ticket-import/schema';
import { DomainError, type FieldFault, invalid, invalidField } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { faultsOf } from '@perennial/service-kit/problem';
import { sha256 } from '@perennial/store/core/hash';
import type { ImportedTicket, ImportWrite } from '@perennial/store/desk/ticket-import/port';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import type { UseCaseDeps } from '../../../deps.ts';
import { loadDirectory, type Warn, warnings } from './directory.ts';
import { type Checked, recordOf } from './record.ts';
import { servicesAt } from './service.ts';
import { eventsOf, isHistory, timesOf } from './timeline.ts';

export type ImportResult = {
  /** `closed` and `open`: imported as such, or would be in a dry run. `existing`: imported earlier. */
  outcome: 'closed' | 'open' | 'existing' | 'failed';
  no?: string;
  errors: FieldFault[];
  warnings: FieldFault[];
};

type Request = { tickets: unknown[]; defaults: ImportDefaults; dryRun: boolean; importId: string };

const shortHash = (text: string): string => sha256(text).slice(0, 16);

const hashesOf = ({
  title,
  description,
  state,
  messages,
}: ExchangeTicket): Pick<ImportedTicket, 'titleHash' | 'contentHash'> => ({
  titleHash: shortHash(title),
  contentHash: shortHash(JSON.stringify([title, description, state, messages.length])),
});

const filesOf = ({ attachments, messages }: ExchangeTicket): ExchangeTicket['attachments'] => [
  ...attachments,
  ...messages.flatMap((message) => message.attachments),
];

const parse = (given: unknown): ExchangeTicket | FieldFault[] => {
  if (Buffer.byteLength(JSON.stringify(given)) > maxTicketBytes)
    return [
      { path: '', code: 'tooLarge', ...msg('ticketImport.tooLarge', { megabytes: maxTicketBytes / 1e6 }) },
    ];
  const parsed = exchangeTicket.safeParse(given);
  return parsed.success ? parsed.data : faultsOf(parsed.error);
};

/** Two systems may use the same numbers, so a ticket that shares nothing else with the earlier one is not skipped. */
const requireSame = (ticket: ExchangeTicket, openedAt: number, earlier: ImportedTicket, warn: Warn): void => {
  const { titleHash, contentHash } = hashesOf(ticket);
  const { source, id } = ticket;
  if (titleHash !== earlier.titleHash && openedAt !== earlier.openedAt)
    throw invalidField('/id', 'conflict', msg('ticketImport.idTaken', { source, id, no: earlier.no }));
  if (contentHash !== earlier.contentHash) warn('', msg('ticketImport.changedSince'));
};

/** Zendesk's and ZenTao's tickets had the source `import` before their exports were recognised. */
const findEarlier = async (
  { store }: UseCaseDeps,
  scope: Scope,
  tickets: ExchangeTicket[],
): Promise<(ImportedTicket | undefined)[]> => {
  const renamed = tickets.filter(({ source }) => source === 'zendesk' || source === 'zentao');
  const found = await store.ticketImports.find(scope, [
    ...tickets,
    ...renamed.map(({ id }) => ({ source: 'import', id })),
  ]);
  const formerOf = new Map(renamed.map((ticket, i) => [ticket, found[tickets.length + i]]));
  return tickets.map((ticket, i) => {
    const former = formerOf.get(ticket);
    return found[i] ?? (former && former.titleHash === shortHash(ticket.title) ? former : undefined);
  });
};

export const importTickets = async (
  deps: UseCaseDeps,
  scope: Scope,
  { tickets, defaults, dryRun, importId }: Request,
): Promise<ImportResult[]> => {
  const { store } = deps;
  const { tenant } = scope;
  const now = deps.now();
  const system: Scope = { tenant, actor: systemActor, requestId: scope.requestId };
  const parsed = tickets.map(parse);
  const valid = parsed.filter((one): one is ExchangeTicket => !Array.isArray(one));
  const [directory, found, files] = await Promise.all([
    loadDirectory(store, system, defaults),
    findEarlier(deps, scope, valid),
    store.ticketImports.attachments(scope, dryRun ? [] : valid.flatMap(filesOf).map((file) => file.sha256)),
  ]);
  const earlierOf = new Map(valid.map((ticket, i) => [ticket, found[i]]));
  const serviceAt = servicesAt(store, system, now);
  const seen = new Set<string>();

  /** Returns the number of a ticket that is there already. @throws DomainError `request.invalid` */
  const check = async (ticket: ExchangeTicket, warn: Warn): Promise<Checked | string> => {
    const { source, id } = ticket;
    const key = JSON.stringify([source, id]);
    if (seen.has(key)) throw invalidField('/id', 'duplicate', msg('ticketImport.repeatedId', { id }));
    seen.add(key);
    const earlier = earlierOf.get(ticket);
    const place = directory.placeOf(ticket, earlier ? () => undefined : warn);
    const times = timesOf(ticket, place.site, now);
    if (earlier) {
      requireSame(ticket, times.openedAt, earlier, warn);
      return earlier.no;
    }
    const own = source === ownSource(tenant) ? (await store.tickets.get(system, id))?.record : undefined;
    if (own && Math.abs(own.openedAt - times.openedAt) < 1_000) return own.no;
    const missing = dryRun ? [] : filesOf(ticket).filter((file) => !files.has(file.sha256));
    if (missing.length > 0)
      throw invalid(
        missing.map(({ name }) => ({
          path: '/attachments',
          code: 'unknown',
          ...msg('ticketImport.notUploaded', { name }),
        })),
      );
    const service = isHistory(ticket) ? undefined : await serviceAt(place);
    if (service?.isUncovered) warn('/site', msg('ticketImport.uncovered', { id }));
    const person = ticket.assignee === undefined ? undefined : directory.person(ticket.assignee);
    const assignee = service && person && !directory.canWork(person.id) ? undefined : person?.id;
    const addNote = (text: string): void => {
      const at = isHistory(ticket) ? times.closedAt : times.openedAt;
      times.messages.push({ at: Math.max(at, times.messages.at(-1)?.at ?? 0), text, attachments: [] });
    };
    if (ticket.assignee !== undefined && assignee === undefined) {
      warn(
        '/assignee',
        msg(person && !person.deactivatedAt ? 'ticketImport.notAnAgent' : 'ticketImport.unknownAssignee', {
          name: ticket.assignee,
        }),
      );
      addNote(`原处理人 / Former assignee: ${ticket.assignee}`);
    }
    if (place.unknownModule) addNote(`原模块 / Former module: ${place.unknownModule}`);
    return { ticket, place, times, assignee, service };
  };

  const writeOf = (checked: Checked, number: number): ImportWrite => {
    const { ticket, times, service } = checked;
    const first = recordOf(checked, { tenant, number, now });
    const { title, level, site, module, channel, customer, no } = first;
    const events = eventsOf(
      ticket,
      times,
      { title, level, site, module, channel },
      {
        directory,
        customer,
        now,
        attachment: (file) => ({
          ...file,
          type: files.get(file.sha256)?.type ?? '',
          bytes: files.get(file.sha256)?.bytes ?? 0,
        }),
      },
    );
    const lastWriter = events.flatMap((event) => writerOf(event) ?? []).at(-1) ?? 'nobody';
    const record = { ...first, seq: events.length, lastWriter };
    const start: TicketInput | undefined = service && { record, terms: service.terms };
    const { source, id } = ticket;
    return {
      source,
      id,
      openedAt: times.openedAt,
      ...hashesOf(ticket),
      record,
      events,
      workflowId: ticketWorkflowId(tenant, no),
      start,
    };
  };

  const results: ImportResult[] = [];
  const fresh: { checked: Checked; result: ImportResult }[] = [];
  for (const ticket of parsed) {
    const { list, warn } = warnings();
    try {
      if (Array.isArray(ticket)) throw invalid(ticket);
      const checked = await check(ticket, warn);
      const result: ImportResult = {
        outcome: isHistory(ticket) ? 'closed' : 'open',
        errors: [],
        warnings: list,
      };
      if (typeof checked === 'string') Object.assign(result, { outcome: 'existing', no: checked });
      else fresh.push({ checked, result });
      results.push(result);
    } catch (e) {
      if (!(e instanceof DomainError) || e.code !== 'request.invalid' || !e.details.errors) throw e;
      results.push({ outcome: 'failed', errors: e.details.errors, warnings: [] });
    }
  }
  if (dryRun) return results;

  const writes = await Promise.all(
    fresh.map(async ({ checked }) => writeOf(checked, await store.tickets.nextNumber(tenant))),
  );
  const numbers = await store.ticketImports.add(scope, writes, importId);
  fresh.forEach(({ result }, i) => {
    Object.assign(result, {
      no: numbers[i],
      ...(numbers[i] === writes[i]?.record.no ? {} : { outcome: 'existing' }),
    });
  });
  return results;
};
