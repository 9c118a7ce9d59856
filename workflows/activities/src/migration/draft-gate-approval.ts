import { mappingFacts } from '@perennial/compose/mapping-statement';
import { statementFacts } from '@perennial/compose/migration-statement';
import { cutoverSummary, lateRollbackSummary, loadSummary } from '@perennial/compose/summary/migration';
import type { MigrationRecordActivities } from '@perennial/definitions/migration/activities';
import { scopeOf } from '@perennial/domain/migration/report/scope';
import { systemActor } from '@perennial/domain/scope/rules';
import { costOfWork } from '@perennial/features/entitlement/queries/cost-of-work';
import { statementOf } from '@perennial/messages/statement';
import type { Locale } from '@perennial/messages/translate';
import type { PlatformStore } from '@perennial/store/ports';
import { ApplicationFailure } from '@temporalio/activity';
import { gateApproval } from '../flow/gate-approval.ts';
import { storedRun } from '../flow/stored-run.ts';
import type { StepDeps } from './deps.ts';

export type GateDeps = Pick<StepDeps, 'planOf'> &
  Pick<PlatformStore, 'entitlements'> & {
    reports: Pick<StepDeps['reports'], 'measured'>;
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
    const named = { no, site: (await registers.get(system, 'sites', run.site))?.name ?? run.site };
    const sentence = statementOf((t) => t(`migration.${gate}`, { title, hash: planHash.slice(0, 12) }));
    if (gate === 'rollback-late')
      return gateApproval('migration', asked, sentence, () =>
        lateRollbackSummary(named, run.rollback?.reason),
      );
    const scope = scopeOf(plan, await reports.measured(tenant, no, 'scope'));
    const totals = plan.verify.totals ? await reports.measured(tenant, no, 'totals') : [];
    const whole = (lang: Locale): string =>
      [
        sentence[lang],
        ...statementFacts(lang, { rows, rehearsed: gate === 'load', scope }),
        ...mappingFacts(lang, plan, totals),
      ].join(lang === 'en' ? ' ' : '');
    const facts = { ...named, run, plan, rows, scope, totals, cost: await costOfWork(deps, system, run) };
    const summary = gate === 'load' ? loadSummary : cutoverSummary;
    return gateApproval('migration', asked, { 'zh-CN': whole('zh-CN'), 'en': whole('en') }, (policy) =>
      summary({ ...facts, policy }),
    );
  };
