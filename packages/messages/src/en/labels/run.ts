export const run = {
  'runState.ready': 'Ready',
  'runState.running': 'Running',
  'runState.paused': 'Paused',
  'runState.blocked': 'Action required',
  'runState.closed': 'Completed',
  'runState.rolled-back': 'Rolled back',
  'runState.aborted': 'Aborted',
  'runState.interim': 'In progress',

  'verdict.passed': 'Passed',
  'verdict.failed': 'Failed',
  'verdict.inconclusive': 'Inconclusive',
  'verdict.skipped': 'Skipped',

  'lateness.warned': 'Due soon',
  'lateness.late': 'Overdue',
  'lateness.escalated': 'Escalated',

  'severity.error': 'Error',
  'severity.warning': 'Warning',
  'severity.info': 'Info',
} as const;
