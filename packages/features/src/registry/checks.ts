// Generated from the features by `npm run generate`. Do not edit.
import { checksAt as biChecksAt } from '../prevention/bi/checks.ts';
import { checksAt as drillChecksAt } from '../prevention/drill/checks.ts';
import { checksAt as healthCheckChecksAt } from '../prevention/health-check/checks.ts';
import { checksAt as monitorChecksAt } from '../prevention/monitor/checks.ts';
import { checksAt as productChecksAt } from '../prevention/product/checks.ts';
import { checksAt as securityReviewChecksAt } from '../prevention/security-review/checks.ts';
import { checksAt as ticketChecksAt } from '../desk/ticket/checks.ts';

export const checksAt = [
  biChecksAt,
  drillChecksAt,
  healthCheckChecksAt,
  monitorChecksAt,
  productChecksAt,
  securityReviewChecksAt,
  ticketChecksAt,
];
