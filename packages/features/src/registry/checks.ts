// Generated from the features by `npm run generate`. Do not edit.
import { checksAt as biChecksAt } from '../bi/checks.ts';
import { checksAt as drillChecksAt } from '../drill/checks.ts';
import { checksAt as healthCheckChecksAt } from '../health-check/checks.ts';
import { checksAt as monitorChecksAt } from '../monitor/checks.ts';
import { checksAt as productChecksAt } from '../product/checks.ts';
import { checksAt as securityReviewChecksAt } from '../security-review/checks.ts';
import { checksAt as ticketChecksAt } from '../ticket/checks.ts';

export const checksAt = [
  biChecksAt,
  drillChecksAt,
  healthCheckChecksAt,
  monitorChecksAt,
  productChecksAt,
  securityReviewChecksAt,
  ticketChecksAt,
];
