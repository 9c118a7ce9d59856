/** Format 11: gives older tickets the names of their files, their last writer and the sources of their values. */

import { openingFiles } from '@perennial/domain/desk/ticket/message/rules';
import {
  type Completion,
  completeSignal,
  type TicketRecord,
} from '@perennial/domain/desk/ticket/record/rules';
import type { StoreContext } from '../../core/context.ts';
import { startJob, startJobs } from '../../platform/start/row.ts';
import { exchangeReader } from './exchanges.ts';
import { positionAt } from './position.ts';

const absent = { $exists: false };
const lacksFacts = [
  {
    'record.attachmentNames': absent,
    'record.inbound': { $exists: true },
    'record.attachments.0': { $exists: true },
  },
  { 'record.sources': absent, 'record.needsTriage': true },
];
const lacksWriter = { 'record.lastWriter': absent, 'record.seq': { $gt: 1 } };

export const completeTickets = async ({ rows, now }: StoreContext): Promise<void> => {
  const exchangesOf = exchangeReader(rows);
  const completionOf = async (record: TicketRecord): Promise<Completion> => {
    const { tenant, no, inbound, attachmentNames, sources, needsTriage } = record;
    const first =
      inbound && !attachmentNames ? await rows.inbound.findOne({ _id: `${tenant}/${inbound}` }) : undefined;
    return {
      attachmentNames: attachmentNames ?? openingFiles(first?.message.attachments ?? []).attachmentNames,
      lastWriter: record.lastWriter ?? (await exchangesOf(tenant, [record])).get(no)?.lastWriter,
      sources: sources ?? (needsTriage && { site: 'inferred', module: 'inferred', impact: 'inferred' }),
    };
  };
  // Nobody has a turn on an archived ticket.
  for (const [collection, $or] of [
    [rows.tickets, [...lacksFacts, lacksWriter]],
    [rows.archive, lacksFacts],
  ] as const)
    for await (const { _id, tenant, record } of collection.find({ $or: [...$or] })) {
      const values = Object.entries(await completionOf(record)).filter(([, value]) => value !== undefined);
      // The workflow would overwrite the record with its own. The signal is stored first, so that a repeat finds the ticket again.
      if (collection === rows.tickets) {
        const workflowId = `ticket/${_id}`;
        const input = {
          kind: 'signal',
          workflowId,
          signal: completeSignal,
          args: [Object.fromEntries(values)],
        };
        const job = startJob({ id: `${workflowId}/complete`, tenant, input, dueAt: now() });
        await startJobs(rows).replaceOne({ _id: job._id }, job, { upsert: true });
      }
      const fields = Object.fromEntries(values.map(([name, value]) => [`record.${name}`, value]));
      await collection.updateOne({ _id }, { $set: { ...fields, position: positionAt(now()) } });
    }
};
