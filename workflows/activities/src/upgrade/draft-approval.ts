import { scratchSummary, upgradeSummary } from '@perennial/compose/summary/upgrade';
import type { UpgradeRecordActivities } from '@perennial/definitions/upgrade/activities';
import { textHash } from '@perennial/domain/hash/text';
import { canonicalize } from '@perennial/domain/signature/canonicalize';
import { allNames } from '@perennial/domain/upgrade/data/names';
import { statementOf } from '@perennial/messages/statement';
import { ApplicationFailure } from '@temporalio/activity';
import { gateApproval } from '../flow/gate-approval.ts';
import type { UpgradeDeps } from './deps.ts';
import { scopeOf } from './open-upgrade.ts';
import { upgradeFacts } from './summary-facts.ts';

export const draftUpgradeApproval =
  ({ store }: Pick<UpgradeDeps, 'store'>): UpgradeRecordActivities['draftUpgradeApproval'] =>
  async (asked) => {
    const { gate, title, planHash } = asked;
    if (gate === 'scratch') {
      // Only the copied site's customer signs, however many the upgrade has.
      const stored = await store.upgrades.plan(asked.tenant, planHash);
      const site = stored && (await store.registers.get(scopeOf(asked), 'sites', stored.plan.rehearsal.site));
      if (!stored || !site)
        throw ApplicationFailure.nonRetryable(`The rehearsal site of ${asked.no} was not found`, 'notFound');
      const words = { title, site: site.name, hash: planHash.slice(0, 12) };
      return gateApproval(
        'upgrade',
        { ...asked, customer: site.customer },
        statementOf((t) => t('upgrade.scratch', words)),
        () => scratchSummary({ no: asked.no, sites: site.name, version: stored.plan.release.version }),
      );
    }
    const warnings = (await store.upgrades.warnings(asked)).find((one) => one.planHash === planHash);
    const drafted = warnings?.mayChange;
    const statement = statementOf((t) => {
      const approves = t(`upgrade.${gate}`, { title, hash: planHash.slice(0, 12) });
      if (!drafted || allNames(drafted).length === 0 || gate !== 'plan') return approves;
      // The drafted list is not in the plan, so the statement binds it.
      const hash = textHash(canonicalize(drafted)).slice(0, 12);
      return `${approves}\n${t('upgrade.mayChange', { count: allNames(drafted).length, hash })}`;
    });
    const facts = await upgradeFacts(store, asked, warnings);
    return gateApproval('upgrade', asked, statement, () => upgradeSummary(gate, facts));
  };
