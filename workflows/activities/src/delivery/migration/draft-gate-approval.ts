import { mappingFacts } from '@perennial/compose/mapping-statement';
import { statementFacts } from '@perennial/compose/migration-statement';
import {
  cutoverSummary,
  lateRollbackSummary,
  loadSummary,
  reconciliationSummary,
} from '@perennial/compose/summary/migration';
import type { MigrationRecordActivities } from '@perennial/definitions/delivery/migration/activities';
import {
  reconciledParts,
  reconciliationHash,
  reconciliationOf,
} from '@perennial/domain/delivery/migration/reconciliation/compose';
import { scopeOf } from '@perennial/domain/delivery/migration/report/scope';
import { systemActor } from '@perennial/domain/scope/rules';
import { costOfWork } from '@perennial/features/contracts/entitlement/queries/cost-of-work';
import { statementOf } from '@perennial/messages/billing/statement';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import type { Locale } from '@perennial/messages/translate';
import { registeredName } from '@perennial/store/customers/register/name';
import type { PlatformStore } from '@perennial/store/open';
import { ApplicationFailure } from '@temporalio/activity';
import { gateApproval } from '../../platform/flow/gate-approval.ts';
import { storedRun } from '../../platform/flow/stored-run.ts';
import type { StepDeps } from './deps.ts';

export type GateDeps = Pick<StepDeps, 'planOf'> &
  Pick<PlatformStore, 'entitlements'> & {
    reports: Pick<StepDeps['reports'], 'measured' | 'note'>;
    migrations: Pick<PlatformStore['migrations'], 'get'>;
    registers: Pick<PlatformStore['registers'], 'get'>;
  };

export const draftGateApproval =
  (deps: GateDeps): MigrationRecordActivities['draftGateApproval'] =>
  async (asked) => {
    const { planOf, reports, migrations, registers } = deps;
    const { tenant, no, gate, title, planHash, rows } = asked;
    const system = { tenant, actor: systemActor, requestId: no };
    const run = await storedRun(asked.approval, () => migrations.get(system, no));
    const plan = await planOf(tenant, planHash);
    if (!plan) throw ApplicationFailure.nonRetryable(`The plan of ${no} was not found`, 'notFound');
    const named = { no, site: await registeredName({ registers }, system, 'sites', run.site) };
    const sentence = statementOf((t) => t(`migration.${gate}`, { title, hash: planHash.slice(0, 12) }));
    if (gate === 'rollback-late')
      return gateApproval('migration', asked, sentence, () =>
        lateRollbackSummary(named, run.rollback?.reason),
      );
    const measured = (
      await Promise.all(reconciledParts.map((part) => reports.measured(tenant, no, part)))
    ).flat();
    const scope = scopeOf(plan, measured);
    const totals = measured.filter(({ part }) => part === 'totals');
    const reconciliation = reconciliationOf(plan, measured);
    // The freeze measures again, so what is signed is stored by itself.
    const signed = gate === 'load' ? undefined : reconciliation;
    if (signed)
      await reports.note(tenant, no, [
        {
          load: signed.load,
          part: 'reconciliation',
          table: asked.approval,
          at: asked.openedAt,
          checks: [],
          reconciliation: signed,
        },
      ]);
    const whole = (lang: Locale): string =>
      [
        sentence[lang],
        ...(signed ? [reconciliationMessages(lang)('statement', { hash: reconciliationHash(signed) })] : []),
        ...statementFacts(lang, { rows, rehearsed: gate === 'load', scope }),
        ...mappingFacts(lang, plan, totals),
      ].join(lang === 'en' ? ' ' : '');
    const facts = {
      ...named,
      run,
      plan,
      rows,
      scope,
      totals,
      reconciliation,
      cost: await costOfWork(deps, system, run),
    };
    const summary = {
      'load': loadSummary,
      'go-no-go': cutoverSummary,
      'reconciliation': reconciliationSummary,
    }[gate];
    return gateApproval('migration', asked, { 'zh-CN': whole('zh-CN'), 'en': whole('en') }, (policy) =>
      summary({ ...facts, policy }),
    );
  };
