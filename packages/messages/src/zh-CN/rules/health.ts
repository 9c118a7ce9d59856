import type { health as en } from '../../en/rules/health.ts';
import type { Translation } from '../../translate.ts';

export const health = {
  'health.nothingMeasured': '没有任何测量结果。',
  'health.noExpectation': '方案未给出期望值。',
  'health.otherPath':
    '页面最终跳转到 {path}，而不是原先的 {usual}。如果新页面正确，请设置预期文本（expectText）。',
  'health.unclear': '{evidence}{why}',
  'health.expected': '{evidence}期望值为“{equals}”。',
  'health.notNumber': '结果不是数字。',
  'health.belowMin': '{evidence}下限为 {min}。',
  'health.aboveMax': '{evidence}上限为 {max}。',
  'health.notComparable': '升级前或升级后未测得数值，无法比较。',
  'health.compared': '当前值为 {now}，升级前为 {then}。',
  'health.increase': '{evidence}增幅超过 {percent}%。',
  'health.passedOf': '{total} 次采样中有 {passed} 次通过。{evidence}',
  'health.notMeasured': '未测量。',
  'health.unchanged': '值“{value}”与升级前一致。',
  'health.changed': '当前值为“{value}”，升级前为“{before}”。',
} satisfies Translation<typeof en>;
