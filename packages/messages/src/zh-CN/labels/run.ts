import type { run as en } from '../../en/labels/run.ts';
import type { Translation } from '../../translate.ts';

export const run = {
  'runState.ready': '待启动',
  'runState.running': '进行中',
  'runState.paused': '已暂停',
  'runState.blocked': '待处理',
  'runState.closed': '已完成',
  'runState.rolled-back': '已回退',
  'runState.aborted': '已中止',
  'runState.interim': '进行中',

  'verdict.passed': '通过',
  'verdict.failed': '未通过',
  'verdict.inconclusive': '无法判定',
  'verdict.skipped': '未检查',

  'lateness.warned': '即将超时',
  'lateness.late': '已超时',
  'lateness.escalated': '严重超时',

  'severity.error': '错误',
  'severity.warning': '警告',
  'severity.info': '提示',
} satisfies Translation<typeof en>;
