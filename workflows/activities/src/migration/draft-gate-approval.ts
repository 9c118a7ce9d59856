import { mappingFacts } from '@perennial/compose/mapping-statement';
import { statementFacts } from '@perennial/compose/migration-statement';
import type { MigrationRecordActivities } from '@perennial/definitions/migration/activities';
import { scopeOf } from '@perennial/domain/migration/report/scope';
import { statementOf } from '@perennial/messages/statement';
import type { Locale } from '@perennial/messages/translate';
import { gateApproval } from '../flow/gate-approval.ts';
import type { StepDeps } from './deps.ts';

export type GateDeps = Pick<StepDeps, 'planOf'> & { reports: Pick<StepDeps['reports'], 'measured'> };

export const draftGateApproval =
  ({ planOf, reports }: GateDeps): MigrationRecordActivities['draftGateApproval'] =>
  async (asked) => {
    const { tenant, no, gate, title, planHash, rows } = asked;
    const sentence = statementOf((t) => t(`migration.${gate}`, { title, hash: planHash.slice(0, 12) }));
    if (gate === 'rollback-late') return gateApproval('migration', asked, sentence);
    const plan = await planOf(tenant, planHash);
    const scope = plan && scopeOf(plan, await reports.measured(tenant, no, 'scope'));
    const facts = { rows, rehearsed: gate === 'load', scope };
    const totals = plan?.verify.totals ? await reports.measured(tenant, no, 'totals') : [];
    const whole = (lang: Locale): string =>
      [
        sentence[lang],
        ...statementFacts(lang, facts),
        ...(plan ? mappingFacts(lang, plan, totals) : []),
      ].join(lang === 'en' ? ' ' : '');
    return gateApproval('migration', asked, { 'zh-CN': whole('zh-CN'), 'en': whole('en') });
  };
