import type { MigrationRecordActivities } from '@perennial/definitions/migration/activities';
import { scopeOf } from '@perennial/domain/migration/report/scope';
import type { Gate } from '@perennial/domain/migration/run/rules';
import { statementFacts } from '@perennial/i18n/migration-statement';
import type { Locale } from '@perennial/messages/translate';
import { gateApproval } from '../flow/gate-approval.ts';
import type { StepDeps } from './deps.ts';

const statements: Record<Gate, (title: string, hash: string) => { 'zh-CN': string; 'en': string }> = {
  'load': (title, hash) => ({
    'zh-CN': `同意按方案 ${hash} 将数据载入新系统：${title}。`,
    'en': `I agree that data is loaded into the new system by the plan ${hash}: ${title}.`,
  }),
  'go-no-go': (title, hash) => ({
    'zh-CN': `已审阅验证结果，同意按方案 ${hash} 切换到新系统：${title}。`,
    'en': `I have read the verification and agree to the cut-over by the plan ${hash}: ${title}.`,
  }),
  'rollback-late': (title, hash) => ({
    'zh-CN': `同意在回迁窗口关闭后退回旧系统（方案 ${hash}），知悉此后的写入须人工处理：${title}。`,
    'en': `I agree to go back to the old system after the reverse window (plan ${hash}), knowing that later writes are carried over by hand: ${title}.`,
  }),
};

export type GateDeps = Pick<StepDeps, 'planOf'> & { reports: Pick<StepDeps['reports'], 'measured'> };

export const draftGateApproval =
  ({ planOf, reports }: GateDeps): MigrationRecordActivities['draftGateApproval'] =>
  async (asked) => {
    const { tenant, no, gate, title, planHash, rows } = asked;
    const sentence = statements[gate](title, planHash.slice(0, 12));
    if (gate === 'rollback-late') return gateApproval('migration', asked, sentence);
    const plan = await planOf(tenant, planHash);
    const scope = plan && scopeOf(plan, await reports.measured(tenant, no, 'scope'));
    const facts = { rows, rehearsed: gate === 'load', scope };
    const whole = (lang: Locale): string =>
      [sentence[lang], ...statementFacts(lang, facts)].join(lang === 'en' ? ' ' : '');
    return gateApproval('migration', asked, { 'zh-CN': whole('zh-CN'), 'en': whole('en') });
  };
