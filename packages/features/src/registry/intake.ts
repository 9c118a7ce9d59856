// Generated from the features by `npm run generate`. Do not edit.
import { intakeWork as monitorIntakeWork } from '../prevention/monitor/intake.ts';

export const intakeWork = [
  monitorIntakeWork,
];
