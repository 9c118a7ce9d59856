import type { Hooks } from '../../hooks.ts';
import { defineReport } from '../../report.ts';
import { quarterlyReport } from './quarterly/file.ts';

export const hooks: Hooks = {
  linkedReports: defineReport('quarterly-report', ['html', 'pdf'], quarterlyReport, 'fee.export'),
};
