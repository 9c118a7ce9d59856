/** Maps an alert's `severity` label to the priority of its ticket. */
import type { AlertSeverity } from '../../customers/register/schema.ts';
import { type Impact, type Level, requiredLevels, type Urgency } from '../ticket/rules.ts';

export type AlertPriority = {
  /** Alerts share a ticket only if this is the same. */
  key: string;
  impact: Impact;
  urgency: Urgency;
  /** Set by the vendor's mapping, or by a severity that names a level. Otherwise the contract's matrix decides. */
  level?: Level;
};

const critical: AlertPriority = { key: 'critical', impact: 'site', urgency: 'critical' };
const error: AlertPriority = { key: 'error', impact: 'module', urgency: 'high' };
const warning: AlertPriority = { key: 'warning', impact: 'module', urgency: 'normal' };
const info: AlertPriority = { key: 'info', impact: 'user', urgency: 'low' };
export const unknownPriority: AlertPriority = { ...warning, key: 'unknown' };

const usual: [AlertPriority, string][] = [
  [critical, 'critical crit page emergency emerg fatal disaster p0 sev0 sev1 严重 紧急 致命 灾难'],
  [error, 'error err high major sev2 重要 主要 错误 高'],
  [warning, 'warning warn medium average minor ticket sev3 警告 一般 次要 中'],
  [info, 'info information informational notice low none p4 p5 sev4 信息 提示 低'],
];

const normalize = (severity: string): string =>
  severity
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[\s_-]/g, '');

/** The vendor's rows come first. If two of them name the severity, the higher level wins. */
export const priorityOf = (severity: string, mapping: readonly AlertSeverity[]): AlertPriority => {
  const wanted = normalize(severity);
  const [level = requiredLevels.find((one) => normalize(one) === wanted)] = mapping
    .filter(({ values }) => values.some((value) => normalize(value) === wanted))
    .map((row) => row.level)
    .sort();
  if (level) return { ...{ P1: critical, P2: error, P3: warning, P4: info }[level], key: level, level };
  return usual.find(([, names]) => names.split(' ').includes(wanted))?.[0] ?? unknownPriority;
};
