import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded, listLimits } from '@perennial/domain/desk/ticket/rules';
import { english } from '@perennial/messages/plain';
import { causeOf, isLive } from '../clocks.ts';
import { fireBreaches } from '../deadlines.ts';
import type { Emission } from '../draft.ts';
import { endAsCancelled } from './cancel.ts';
import type { Handler } from './handler.ts';
import { inheritSla } from './inherit-sla.ts';
import { changeList } from './lists.ts';

/** Ends the duplicate. Its breaches stay, including one that is due but whose timer has not fired yet. */
export const merge: Handler<'merge'> = (draft, { into }, at) => {
  const { record } = draft.state;
  fireBreaches(draft);
  const running = record.clocks.filter(
    (clock) => clock.kind === 'sla' && isLive(clock) && !clock.breachFired,
  );
  record.merged = { into, at, clocks: running.map(({ name }) => name) };
  endAsCancelled(draft, english('withdrawn.ticketMerged', { no: record.no, into }), at);
  draft.emit({ kind: 'cancelled', at, data: { mergedInto: into } });
};

/** Fills the target's empty fields. Returns the duplicate's values that differ from the target's. */
const takeDetails = (
  record: TicketRecord,
  { requestType, fields = [], dataScope }: CommandBodies['absorb']['details'] = {},
): Emission['data'] => {
  const own = new Map(record.fields?.map(({ key, text }) => [key, text]));
  const missing = fields.filter(({ key }) => !own.has(key));
  if (missing.length > 0) record.fields = [...(record.fields ?? []), ...missing];
  if (requestType) record.requestType ??= requestType;
  if (dataScope && !record.context.dataScope) {
    record.context.dataScope = dataScope;
    record.sources = { ...record.sources, dataScope: 'inferred' };
  }
  const conflicts = fields.filter(({ key, text }) => (own.get(key) ?? text) !== text);
  return {
    fields: conflicts.length > 0 ? conflicts : undefined,
    dataScope: dataScope === record.context.dataScope ? undefined : dataScope,
  };
};

/** The target takes over the duplicate's SLA, and its tags and followers as far as its lists have room. */
export const absorb: Handler<'absorb'> = (draft, body, at) => {
  const { record } = draft.state;
  const { ticket, title, sla } = body;
  if (record.mergedFrom?.includes(ticket)) return;
  record.mergedFrom = [...(record.mergedFrom ?? []), ticket];
  for (const name of ['tags', 'watchers', 'cc'] as const) {
    const have = record[name] ?? [];
    const add = body[name].filter((one) => !have.includes(one)).slice(0, listLimits[name] - have.length);
    changeList(record, name, { add });
  }
  draft.emit({ kind: 'merged', at, data: { ticket, title, ...takeDetails(record, body.details) } });
  if (sla && !isEnded(record.state))
    inheritSla(draft, sla, `${ticket} ${title}`, causeOf(draft, 'merged', at));
};
