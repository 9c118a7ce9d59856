/** Tags, watchers, CC, links and the major incident. A command that changes nothing emits no event. */
import type { ListChange } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { listLimits } from '@perennial/domain/desk/ticket/rules';
import type { Draft } from '../draft.ts';
import type { Handler } from './handler.ts';

export type ListName = keyof typeof listLimits;

export const changed = (list: readonly string[] = [], { add = [], remove = [] }: ListChange): string[] =>
  [...new Set([...list, ...add])].filter((one) => !remove.includes(one)).sort();

/** Returns what changed, or undefined if nothing did. */
export const changeList = (record: TicketRecord, name: ListName, change: ListChange) => {
  const before = record[name] ?? [];
  const after = changed(before, change);
  if (after.length > 0) record[name] = after;
  else delete record[name];
  const added = after.filter((one) => !before.includes(one));
  const removed = before.filter((one) => !after.includes(one));
  return added.length + removed.length > 0 ? { added, removed } : undefined;
};

const listHandler =
  (name: ListName, kind: 'tagged' | 'watchers-changed' | 'cc-changed') =>
  ({ state, emit }: Draft, change: ListChange, at: number): void => {
    const data = changeList(state.record, name, change);
    if (data) emit({ kind, at, data });
  };

export const tag = listHandler('tags', 'tagged');
export const watch = listHandler('watchers', 'watchers-changed');
export const cc = listHandler('cc', 'cc-changed');

export const link: Handler<'link'> = ({ state, emit }, { ticket }, at) => {
  if (changeList(state.record, 'links', { add: [ticket] }))
    emit({ kind: 'linked', at, data: { linked: ticket } });
};

export const unlink: Handler<'unlink'> = ({ state, emit }, { ticket }, at) => {
  if (changeList(state.record, 'links', { remove: [ticket] }))
    emit({ kind: 'unlinked', at, data: { linked: ticket } });
};

export const majorIncident: Handler<'major-incident'> = ({ state: { record }, emit }, { incident }, at) => {
  const before = record.majorIncident;
  if (before === incident) return;
  if (incident === undefined) delete record.majorIncident;
  else record.majorIncident = incident;
  const data = { added: incident ? [incident] : [], removed: before ? [before] : [] };
  emit({ kind: 'major-incident-changed', at, data });
};
