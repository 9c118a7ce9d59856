import { eventsPath } from '@perennial/domain/platform/audit/bundle/layout';
import { verifyBundle } from '@perennial/domain/platform/audit/bundle/verify';
import { verifierText } from '@perennial/domain/platform/audit/note';
import { printCheckpoint } from '@perennial/domain/platform/audit/printed-checkpoint';
import { untar } from '@perennial/features/platform/audit/bundle/untar';
import { chinaTime } from '@perennial/service-kit/to-response';
import { type Check, isRecent, readUntil } from '../context.ts';
import { addKey, cancelTicket, openTicket, reason } from '../scratch.ts';

const verdicts = { good: 'valid', bad: 'invalid', unknown: null };

export const checkAudit: Check<'audit'> = async (context, observe) => {
  const lead = await addKey(context, 'lead');
  const { api } = await addKey(context, 'security-administrator');
  const since = Date.now();
  const { no } = await openTicket(lead.api);
  await cancelTicket(lead.api, no);
  const query = { stream: `ticket/${no}`, action: 'ticket.cancelled' };
  const logged = await readUntil(
    context,
    async () => (await api.get('/v1/audit/events', { query })).items[0],
  );
  if (!logged) return observe('recorded', false);
  const { actor, at } = logged.event;
  const hasReason = logged.values.some(({ value }) => value === reason);
  observe(
    'recorded',
    actor.id.includes(lead.id) && isRecent(at, since) && hasReason,
    `${no}, ${chinaTime(Date.parse(at))}`,
  );

  const isSigned = (note = ''): boolean => (printCheckpoint(note)?.size ?? 0) > logged.leaf;
  const { ok, bad, checkpoint } = await readUntil(
    context,
    () => api.get('/v1/audit/verify'),
    (found) => !found.ok || isSigned(found.checkpoint),
  );
  observe(
    'online',
    ok && isSigned(checkpoint) ? 'valid' : 'invalid',
    bad ? `${bad.what}: ${bad.why}` : printCheckpoint(checkpoint ?? '')?.short,
  );

  const archive = await api.get('/v1/audit/export', {
    query: { period: chinaTime(Date.parse(at)).slice(0, 4) },
  });
  const files = new Map((await untar(await archive.bytes())).map(({ path, bytes }) => [path, bytes]));
  const key = verifierText((await context.store.seals.key(context.tenant, context.masterKey)).verifier);
  const alteration = `${query.action} → ticket.resolved`;
  const verify = (step: 'offline' | 'altered'): void => {
    const found = verifyBundle((path) => files.get(path), { key, checkpoint });
    const why = 'why' in found ? found.why : undefined;
    observe(step, verdicts[found.verdict], step === 'altered' && found.verdict === 'bad' ? alteration : why);
  };
  verify('offline');
  const events = Buffer.from(files.get(eventsPath(0)) ?? []).toString();
  files.set(eventsPath(0), Buffer.from(events.replace(query.action, 'ticket.resolved')));
  verify('altered');
};
