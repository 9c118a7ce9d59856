// Generated from the features by `npm run generate`. Do not edit.
import { evidence as annualReviewEvidence } from '../customers/annual-review/evidence.ts';
import { evidence as assessmentEvidence } from '../prevention/assessment/evidence.ts';
import { evidence as biEvidence } from '../prevention/bi/evidence.ts';
import { evidence as customizationEvidence } from '../delivery/customization/evidence.ts';
import { evidence as documentEvidence } from '../quality/document/evidence.ts';
import { evidence as drillEvidence } from '../prevention/drill/evidence.ts';
import { evidence as healthCheckEvidence } from '../prevention/health-check/evidence.ts';
import { evidence as monitorEvidence } from '../prevention/monitor/evidence.ts';
import { evidence as outsideWorkEvidence } from '../contracts/outside-work/evidence.ts';
import { evidence as protectionEvidence } from '../prevention/protection/evidence.ts';
import { evidence as regulationEvidence } from '../quality/regulation/evidence.ts';
import { evidence as renewalEvidence } from '../customers/renewal/evidence.ts';
import { evidence as securityReviewEvidence } from '../prevention/security-review/evidence.ts';
import { evidence as surveyEvidence } from '../quality/survey/evidence.ts';
import { evidence as trainingEvidence } from '../quality/training/evidence.ts';

export const evidence = [
  annualReviewEvidence,
  assessmentEvidence,
  biEvidence,
  customizationEvidence,
  documentEvidence,
  drillEvidence,
  healthCheckEvidence,
  monitorEvidence,
  outsideWorkEvidence,
  protectionEvidence,
  regulationEvidence,
  renewalEvidence,
  securityReviewEvidence,
  surveyEvidence,
  trainingEvidence,
];
