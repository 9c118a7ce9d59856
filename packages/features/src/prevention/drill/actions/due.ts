/** Requests the drills that are due, and escalates the overdue ones. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { DomainError } from '@perennial/domain/errors';
import { dateAt } from '@perennial/domain/time/dates';
import { localize } from '@perennial/messages/localize';
import type { Text } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import { endFinding, openFinding } from '../../../desk/ticket/actions/finding.ts';
import type { BackupPolicy } from '../../backup-policy/records.ts';
import { drillDueAt } from '../../backup-policy/rules/status.ts';
import { bilingual, findingTexts, systemScope } from '../../protection/actions/ticket.ts';
import { requestDrill } from './request.ts';

/** Time for the customer to approve the drill, and for the vendor to repeat one that failed. */
const graceMs = 14 * dayMs;

export const trackDrills = async (deps: UseCaseDeps, policy: BackupPolicy): Promise<void> => {
  const { store, now } = deps;
  const { id, customer, settings } = policy;
  if (!settings.drill) return;
  const scope = systemScope(policy.tenant);
  const newest = async (filter = {}) =>
    (await store.drills.list(scope, { site: id, limit: 1, ...filter })).items[0];
  const dueAt = drillDueAt(policy, (await newest({ state: 'passed' }))?.endedAt);
  const fingerprint = `drill-overdue/${id}`;
  if (now() < dueAt)
    return endFinding(
      deps,
      scope,
      fingerprint,
      bilingual((t) => t('drill.notDue')),
    );
  const site = await store.registers.get(scope, 'sites', id);
  if (!site || !(await store.contracts.inForce(scope, customer, now(), id))) return;

  const lines: Text[] = [];
  // One request for each due date: a drill that the customer rejected is not requested again.
  if (((await newest())?.openedAt ?? 0) < dueAt)
    await requestDrill(deps, scope, site, { metered: true }).catch((error: unknown) => {
      if (!(error instanceof DomainError) || error.code !== 'request.invalid') throw error;
      lines.push(error.text);
    });
  if (lines.length === 0 && now() < dueAt + graceMs) return;
  const words = { site: site.name, date: dateAt(site.timeZone, dueAt) };
  await openFinding(deps, scope, {
    key: `${fingerprint}/${dueAt}`,
    fingerprint,
    site: id,
    run: 'backup-policy',
    level: 'P3',
    texts: findingTexts(
      (t) => t('drill.overdueTitle', words),
      (t) => t('drill.overdueText', words),
      (locale) => lines.map((line) => localize(line, locale)),
    ),
  });
};
