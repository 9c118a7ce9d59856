import { timeText } from '@perennial/messages/format/time';
import type { UseCaseDeps } from '../../../deps.ts';
import { endSystemTicket } from '../../../desk/ticket/actions/end-system-ticket.ts';
import { openFinding } from '../../../desk/ticket/actions/finding.ts';
import { attempt, bilingual, findingTexts, systemScope } from '../../protection/actions/ticket.ts';
import type { BackupPolicy } from '../records.ts';
import { backupStatus } from '../rules/status.ts';

const track = async (deps: UseCaseDeps, policy: BackupPolicy): Promise<void> => {
  const { store } = deps;
  const { tenant, id, ticket, episodes, evidence } = policy;
  const { state, needsTicket, staleRepositories = [] } = backupStatus(policy, deps.now());
  if (needsTicket === (ticket !== undefined)) return;
  const scope = systemScope(tenant);
  const site = await store.registers.get(scope, 'sites', id);
  if (!site) return;
  const key = `backup/${id}/${episodes + 1}`;
  const save = (action: string, changed: Partial<BackupPolicy>) =>
    store.backupPolicies.update(scope, id, (old) =>
      old.episodes === episodes && old.ticket === ticket
        ? { record: { ...old, ...changed }, action }
        : undefined,
    );

  if (ticket !== undefined) {
    await endSystemTicket(deps, scope, ticket, {
      id: `${key}/ended`,
      reason: bilingual((t) => t('backup.recovered', { site: site.name })),
    });
    await save('recovered', { ticket: undefined, episodes: episodes + 1 });
    return;
  }
  const detail = state === 'failed' ? (evidence?.error ?? evidence?.backups[0]?.detail ?? '') : '';
  const opened = await openFinding(deps, scope, {
    key,
    site: id,
    run: 'backup-policy',
    level: 'P2',
    texts: findingTexts(
      (t) => t('backup.title', { site: site.name }),
      (t, locale) =>
        t('backup.text', {
          site: site.name,
          state,
          last:
            evidence?.lastGoodAt === undefined ? '–' : timeText(evidence.lastGoodAt, site.timeZone, locale),
          detail,
          repositories: staleRepositories.join(', '),
        }),
    ),
  });
  await save('breached', { ticket: opened });
};

/** Opens one ticket when a site's backups become late or fail, and ends it at the next good backup. */
export const trackBackups = (deps: UseCaseDeps, policy: BackupPolicy): Promise<void> =>
  attempt(deps, 'open or end the backup ticket', { tenant: policy.tenant, site: policy.id }, () =>
    track(deps, policy),
  );
