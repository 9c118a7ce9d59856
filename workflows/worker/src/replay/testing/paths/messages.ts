/** Signals, other types of ticket, and a run that hands over to the next. */
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { aCommand, aPlan, customer } from '@perennial/testkit/flow/command';
import { waitFor } from '../../../testing/wait-for.ts';
import type { Path } from '../path.ts';
import { openTicket, type Played } from '../played.ts';
import { freshQueues, type Stage } from '../stage.ts';

const burst = 500;

const runOf = async ({ client }: Stage, { workflowId }: Played): Promise<string> =>
  (await client.workflow.getHandle(workflowId).describe()).runId;

/**
 * Fills a run up to its limit with signals that arrive while no worker is there: one small event each, taken in
 * one go when it is back.
 */
const fillRun = async (stage: Stage, ticket: Played, queues: ReturnType<typeof freshQueues>) => {
  const before = await runOf(stage, ticket);
  for (let filled = 0; filled < 10; filled += 1) {
    for (let sent = 0; sent < burst; sent += 50)
      await Promise.all(Array.from({ length: 50 }, ticket.reflush));
    const dismiss = await stage.hire(queues);
    await waitFor(`no task left of ${ticket.workflowId}`, async () => {
      const { pendingActivities, pendingWorkflowTask } = (
        await stage.client.workflow.getHandle(ticket.workflowId).describe()
      ).raw;
      return !pendingWorkflowTask && (pendingActivities ?? []).length === 0;
    });
    await dismiss();
    if ((await runOf(stage, ticket)) !== before) return;
  }
  throw new Error(`${10 * burst} signals did not make ${ticket.workflowId} continue as new`);
};

export const messages: Path[] = [
  {
    name: 'alert-ended',
    shows: ['alert-ended'],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P2', type: 'alert' });
      await ticket.say('alert-ended', { endedAt: Date.now() });
      return ticket;
    },
  },
  {
    name: 'service-request',
    shows: ['triaged', 'assigned'],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P3', type: 'request' });
      await ticket.say('triage', {
        requestKind: 'report',
        estimate: { hours: 6, note: 'one list' },
        group: 'reports',
      });
      return ticket;
    },
  },
  {
    name: 'moved-answered-and-bounced',
    shows: ['triaged', 'message-received', 'cc-changed', 'delivery-failed'],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P3' });
      const { record, terms } = aTicket({ level: 'P3' });
      const place = { site: 'acme-suzhou', module: 'quality', context: record.context, terms };
      await ticket.say('triage', { class: 'data', place });
      const replyTo = { channel: 'wecom-kf', address: 'wm1' } as const;
      await ticket.say(
        'messages',
        { text: 'lot 7', inbound: { id: '1', via: 'wecom', cc: ['qa@acme.example'], replyTo } },
        { actor: customer },
      );
      await ticket.say('delivery-failed', { recipient: 'qa@acme.example', error: '550' });
      return ticket;
    },
  },
  {
    name: 'undelivered-resent-and-rated',
    shows: ['resolved', 'delivery-failed', 'delivery-settled', 'accepted'],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P3' });
      const recipient = 'qa@acme.example';
      await ticket.say('answer', { text: 'Use Export' });
      const missed = { delivery: 'answer', at: 0, isOwed: true };
      await ticket.say('delivery-failed', { recipient, error: '550', missed });
      await ticket.say('delivery-settled', { recipient, deliveries: ['answer'], isResent: true });
      await ticket.say('accept', {}, { actor: customer });
      await ticket.say('rate', { rating: 4 }, { actor: customer });
      return ticket;
    },
  },
  {
    name: 'organised-and-merged',
    shows: [
      'assigned',
      'note-added',
      'tagged',
      'merged',
      { kind: 'cancelled', data: { mergedInto: 'T-2003' } },
    ],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P3' });
      await ticket.send({ ...aCommand('acknowledge', {}), selfAssign: true });
      const attachments = [{ sha256: 'a'.repeat(64), name: 'job.log', type: 'text/plain', bytes: 12 }];
      await ticket.say('updates', {
        text: 'see the log',
        visibility: 'internal',
        attachments,
        mentions: ['chen-jie'],
        seenSeq: 1,
      });
      await ticket.say('tag', { add: ['udi'] });
      await ticket.say('watch', { add: ['chen-jie'] });
      await ticket.say('cc', { add: ['qa@acme.example'] });
      await ticket.say('link', { ticket: 'T-2001' });
      await ticket.say('unlink', { ticket: 'T-2001' });
      await ticket.say('major-incident', { incident: 'MI-1001' });
      await ticket.say('absorb', { ticket: 'T-2002', title: 'twice', tags: ['lot'], watchers: [], cc: [] });
      await ticket.say('merge', { into: 'T-2003' });
      return ticket;
    },
  },
  {
    name: 'asked-in-one-action',
    shows: [
      'acknowledged',
      'update-posted',
      'assigned',
      'held',
      'resumed',
      { kind: 'resolved', data: { answered: true } },
    ],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P3' });
      await ticket.send({
        ...aCommand('acknowledge', {}),
        following: [
          { name: 'updates', body: { text: 'Which lot?', visibility: 'public' }, selfAssign: true },
          { name: 'hold', body: { on: 'customer', reason: 'Waiting for a reply' } },
        ],
      });
      await ticket.say('answer', { text: 'Choose Export' });
      return ticket;
    },
  },
  {
    name: 'reflushed',
    shows: ['acknowledged', 'started'],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P2' });
      await ticket.say('acknowledge', {});
      await ticket.reflush();
      await ticket.say('respond', {
        plan: 'Replay the jobs',
        rollback: 'stop the replay',
        nextSteps: [{ what: 'replay', owner: 'li-wei', by: 1_800_000_000_000 }],
      });
      await ticket.say('start', {});
      return ticket;
    },
  },
  {
    name: 'handed-over',
    shows: ['acknowledged', 'responded', 'started', 'held'],
    play: async (stage) => {
      const ticket = await openTicket(stage, { level: 'P2' });
      const handle = stage.client.workflow.getHandle(ticket.workflowId);
      const until = Date.now() + 60_000;
      await ticket.send({ ...aCommand('acknowledge', {}), handover: { until, storedSeq: 1 } });
      await ticket.send({ ...aCommand('respond', aPlan), handover: { until, storedSeq: 1 } });
      await handle.signal('recover', until);
      await ticket.send({ ...aCommand('start', {}), handover: { until, storedSeq: 1 } });
      await ticket.send({
        ...aCommand('hold', { on: 'customer', reason: 'logs' }),
        handover: { until: until + 1, storedSeq: 4 },
      });
      await handle.executeUpdate('flush');
      return ticket;
    },
  },
  {
    name: 'continued-as-new',
    shows: ['acknowledged', 'update-posted', 'message-received', 'triaged'],
    runs: 2,
    play: async (stage) => {
      const queues = freshQueues('long');
      const ticket = await openTicket(stage, { level: 'P3' }, queues);
      const dismiss = await stage.hire(queues);
      await ticket.say('acknowledge', {});
      const update = aCommand('updates', { text: 'we are on it', visibility: 'public' });
      await ticket.send(update);
      await ticket.say('messages', { text: 'thank you' }, { actor: customer });
      await dismiss();
      await fillRun(stage, ticket, queues);
      const dismissNext = await stage.hire(queues);
      // Applied by the run before: answered again by this one.
      await ticket.send(update);
      await ticket.say('triage', { class: 'configuration' });
      await dismissNext();
      return ticket;
    },
  },
];
