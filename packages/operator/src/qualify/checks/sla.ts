import { randomUUID } from 'node:crypto';
import { type Check, outcomeOf, readUntil } from '../context.ts';
import { addKey, openTicket, reason, responseMs } from '../scratch.ts';

export const checkSla: Check<'sla'> = async (context, observe) => {
  const { api } = await addKey(context, 'lead');
  const { no } = await openTicket(api);
  const params = { no };
  const clock = async (name: string) =>
    (await api.get('/v1/tickets/{no}', { params })).clocks.find((one) => one.name === name);
  const { startedAt, dueAt } = (await clock('response')) ?? {};
  if (!startedAt || !dueAt) return observe('target', false, no);
  observe('target', `${Date.parse(dueAt) - Date.parse(startedAt)} ms`, `${no}, ${dueAt}`);
  // The event shows that the workflow's timer fired. A clock's state could be computed when it is read.
  const isRecorded = await readUntil({ waitMs: responseMs + context.waitMs }, async () =>
    (await api.get('/v1/tickets/{no}/timeline', { params })).items.some(
      ({ kind }) => kind === 'clock-breached',
    ),
  );
  observe('recorded', isRecorded);
  if (!isRecorded) return;
  const { breachedAt } = (await clock('response')) ?? {};
  observe('onTime', breachedAt === dueAt, breachedAt);
  observe('otherClock', (await clock('resolution'))?.state ?? false);
  const body = { changeRecord: { noChange: reason } };
  observe(
    'sequence',
    await outcomeOf(api.post('/v1/tickets/{no}/close', { params, body, idempotencyKey: randomUUID() })),
  );
};
