// Generated from the features by `npm run generate`. Do not edit.
import { evidence as annualReviewEvidence } from '../annual-review/evidence.ts';
import { evidence as assessmentEvidence } from '../assessment/evidence.ts';
import { evidence as biEvidence } from '../bi/evidence.ts';
import { evidence as customizationEvidence } from '../customization/evidence.ts';
import { evidence as documentEvidence } from '../document/evidence.ts';
import { evidence as drillEvidence } from '../drill/evidence.ts';
import { evidence as healthCheckEvidence } from '../health-check/evidence.ts';
import { evidence as monitorEvidence } from '../monitor/evidence.ts';
import { evidence as outsideWorkEvidence } from '../outside-work/evidence.ts';
import { evidence as protectionEvidence } from '../protection/evidence.ts';
import { evidence as regulationEvidence } from '../regulation/evidence.ts';
import { evidence as renewalEvidence } from '../renewal/evidence.ts';
import { evidence as securityReviewEvidence } from '../security-review/evidence.ts';
import { evidence as surveyEvidence } from '../survey/evidence.ts';
import { evidence as trainingEvidence } from '../training/evidence.ts';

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
