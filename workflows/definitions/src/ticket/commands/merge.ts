import { listLimits } from '@perennial/domain/ticket/rules';
import { fireBreaches } from '../deadlines.ts';
import { endAsCancelled } from './cancel.ts';
import type { Handler } from './handler.ts';
import { changeList } from './lists.ts';

/** Ends the duplicate. Its breaches stay, including one that is due but whose timer has not fired yet. */
export const merge: Handler<'merge'> = (draft, { into }, at) => {
  const { record } = draft.state;
  fireBreaches(draft);
  record.merged = { into, at };
  endAsCancelled(draft, `ticket ${record.no} was merged into ${into}`, at);
  draft.emit({ kind: 'cancelled', at, data: { mergedInto: into } });
};

/** The target takes over the duplicate's tags and followers, as far as its lists have room. Its clocks do not change. */
export const absorb: Handler<'absorb'> = ({ state: { record }, emit }, body, at) => {
  const { ticket, title } = body;
  if (record.mergedFrom?.includes(ticket)) return;
  record.mergedFrom = [...(record.mergedFrom ?? []), ticket];
  for (const name of ['tags', 'watchers', 'cc'] as const) {
    const have = record[name] ?? [];
    const add = body[name].filter((one) => !have.includes(one)).slice(0, listLimits[name] - have.length);
    changeList(record, name, { add });
  }
  emit({ kind: 'merged', at, data: { ticket, title } });
};
