/** A site whose agent is silent is unknown, not down. Somebody must still find out why nothing is watching it. */

import { timeText } from '@perennial/messages/format/time';
import type { UseCaseDeps } from '../../../deps.ts';
import { endFinding, openFinding } from '../../../desk/ticket/actions/finding.ts';
import { attempt, bilingual, findingTexts, systemScope } from '../../protection/actions/ticket.ts';

const patienceMs = 10 * 60_000;

export const trackSilentAgents = async (deps: UseCaseDeps, tenant: string): Promise<void> => {
  const { store } = deps;
  const [scope, now] = [systemScope(tenant), deps.now()];
  // No agent can be heard while intake is down.
  const listeningSince = (await store.health.intakeUpSince()) ?? now;
  for (const { id, site: siteId, seenAt, createdAt } of await store.agents.list(scope))
    await attempt(deps, 'open or end the ticket of a silent agent', { tenant, agent: id }, async () => {
      const fingerprint = `agent-silent/${id}`;
      const heardAt = seenAt ?? createdAt;
      if (now - heardAt < patienceMs)
        return endFinding(
          deps,
          scope,
          fingerprint,
          bilingual((t) => t('agent.back', { id })),
        );
      const site = await store.registers.get(scope, 'sites', siteId);
      if (site?.checkAgent !== id || now - listeningSince < patienceMs) return;
      const monitors = await store.monitors.list(tenant, [siteId]);
      if (!monitors.some(({ settings }) => settings.enabled && settings.probe.how !== 'heartbeat')) return;
      const maintenanceAt = await store.monitors.maintenance(tenant, [site], {
        from: now - patienceMs,
        to: now,
      });
      if (maintenanceAt(site, true).length > 0) return;
      const words = { id, site: site.name };
      await openFinding(deps, scope, {
        key: `${fingerprint}/${heardAt}`,
        fingerprint,
        site: siteId,
        run: 'monitoring',
        level: 'P2',
        texts: findingTexts(
          (t) => t('agent.title', words),
          (t, locale) => t('agent.text', { ...words, since: timeText(heardAt, site.timeZone, locale) }),
        ),
      });
    });
};
