import { scratchSummary, upgradeSummary } from '@perennial/compose/summary/upgrade';
import type { UpgradeRecordActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { deletionKinds } from '@perennial/domain/delivery/upgrade/data/deletions';
import { allNames } from '@perennial/domain/delivery/upgrade/data/names';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { shorten } from '@perennial/domain/text/rules';
import { coverRegulations } from '@perennial/features/quality/regulation/actions/cover';
import { draftProtocols } from '@perennial/features/quality/revalidation/actions/draft-protocols';
import { statementOf } from '@perennial/messages/billing/statement';
import { ApplicationFailure } from '@temporalio/activity';
import { gateApproval } from '../../platform/flow/gate-approval.ts';
import type { UpgradeDeps } from './deps.ts';
import { scopeOf } from './open-upgrade.ts';
import { upgradeFacts } from './summary-facts.ts';

/** The statement is part of a workflow's input. The release and the plan's warnings have every name. */
const maxNamesLength = 1_000;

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
    const facts = await upgradeFacts(store, asked, warnings);
    const planned = { no: asked.no, plan: facts.plan, planHash, owner: asked.author.id, now: Date.now() };
    const protocols = gate === 'plan' ? await draftProtocols(store, scopeOf(asked), planned) : undefined;
    const regulations =
      gate === 'plan'
        ? await coverRegulations(store, scopeOf(asked), { ...planned, approval: asked.approval })
        : [];
    const count = gate === 'plan' ? allNames(drafted).length : 0;
    // The drafted list and the protocols are not in the plan, so the statement binds them.
    const statement = statementOf((t) =>
      [
        t(`upgrade.${gate}`, { title, hash: planHash.slice(0, 12) }),
        count > 0 && t('upgrade.mayChange', { count, hash: textHash(canonicalize(drafted)).slice(0, 12) }),
        ...deletionKinds.map((kind) => {
          const names = shorten(facts.deletions?.[kind].join(', ') ?? '', maxNamesLength);
          return names && t('upgrade.deletes', { kind, names });
        }),
        ...regulations.map(({ id, impact }) => t('upgrade.regulation', { id, impact })),
        protocols && t('upgrade.protocols', { count: protocols.sites, hash: protocols.hash.slice(0, 12) }),
      ]
        .filter(Boolean)
        .join('\n'),
    );
    return gateApproval('upgrade', asked, statement, () =>
      upgradeSummary(gate, { ...facts, protocols, regulations }),
    );
  };
