import { termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import type { Site } from '@perennial/domain/customers/register/schema';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import type { UseCaseDeps } from '../../../deps.ts';
import { envelopeOf } from '../../../desk/ticket/actions/envelope.ts';
import { giveCommand } from '../../../desk/ticket/actions/give-command.ts';
import { moduleOf } from '../../../desk/ticket/actions/module-of.ts';
import { openTicket, termsAt } from '../../../desk/ticket/actions/open-ticket.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { clockSkewMs } from '../../backup-policy/rules/evidence.ts';
import { bilingual } from '../../protection/actions/ticket.ts';
import type { Incident } from '../model.ts';

/** Opens an incident and attaches the contract's regulatory clocks. The same report again completes the same ticket. */
export const reportIncident = async (
  deps: UseCaseDeps,
  scope: Scope,
  site: Site,
  incident: Incident,
): Promise<{ ticket: string; clocks: string[] }> => {
  const { store } = deps;
  const { title, description, detectedAt, level } = incident;
  const [now, { customer }] = [deps.now(), site];
  if (detectedAt > now + clockSkewMs) throw invalidField('/detectedAt', 'future', msg('recovery.future'));
  const contract = await store.contracts.inForce(scope, customer, now, site.id);
  if (!contract) throw invalidField('/site', 'noContract', msg('contract.noneInForce', { customer }));
  const { module, sources } = await moduleOf(store, scope, site.id);
  const offered = termsOfLevel(await termsAt(deps, scope, contract, module, now), level)
    .clocks.filter(({ kind, startsOn }) => kind === 'regulatory' && startsOn === 'attached')
    .map(({ name }) => name);
  const clocks = [...new Set(incident.clocks ?? offered)];
  for (const clock of clocks)
    if (!offered.includes(clock))
      throw invalidField('/clocks', 'unknown', msg('review.unknownClock', { clock }));

  const reason = bilingual((t) => t('incident.reason'));
  const request = {
    type: 'incident' as const,
    sources,
    impact: 'user' as const,
    urgency: 'normal' as const,
    channel: 'api' as const,
    title,
    description,
    module,
    site: site.id,
    level,
    levelReason: reason,
    attachments: [],
    requester: { name: await nameOf(store, scope, scope.actor.id) },
  };
  const { record } = await openTicket(
    deps,
    scope,
    request,
    now,
    `security-incident/${bodyHash({ request, detectedAt })}`,
  );
  const head = (id: string) => ({
    id: `security-incident/${id}`,
    actor: scope.actor,
    receivedAt: now,
    requestId: scope.requestId,
  });
  for (const clock of clocks)
    await giveCommand(
      deps,
      record,
      envelopeOf('attach-clock', head(`clock/${clock}`), { clock, since: detectedAt, reason }),
    );
  await giveCommand(deps, record, envelopeOf('tag', head('tag'), { add: ['security-incident'] }));
  return { ticket: record.no, clocks };
};
