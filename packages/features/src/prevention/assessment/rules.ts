/** Architecture and process assessments (架构与流程评估) of one site. */

import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { Preset } from '@perennial/domain/platform/approval/rules';

export const assessmentSubject = 'assessment';

/** What is prefilled from monitoring and tickets, with its unit. */
export const siteFigures = {
  'availability': 'percent',
  'outages': 'count',
  'interface-failures': 'count',
  'response-time': 'ms',
  'tickets': 'count',
  'urgent-incidents': 'count',
  'sla-attainment': 'percent',
  'resolution-time': 'hours',
  'reopen-rate': 'percent',
  'data-faults': 'count',
  'configuration-faults': 'count',
  'interface-faults': 'count',
  'code-faults': 'count',
  'questions': 'count',
  'changes': 'count',
} as const;
export type SiteFigure = keyof typeof siteFigures;
export const siteFigureIds = Object.keys(siteFigures) as [SiteFigure, ...SiteFigure[]];

/** Each template's topics, with the figures that bear on them. */
export const assessmentTemplates = {
  architecture: {
    availability: ['availability', 'outages', 'urgent-incidents'],
    performance: ['response-time'],
    recovery: [],
    security: [],
    integration: ['interface-failures', 'interface-faults'],
    maintainability: ['code-faults', 'changes'],
  },
  process: {
    incidents: ['tickets', 'urgent-incidents', 'sla-attainment', 'resolution-time', 'availability'],
    recurrence: ['reopen-rate', 'outages'],
    change: ['changes', 'configuration-faults'],
    data: ['data-faults'],
    skills: ['questions'],
    compliance: [],
  },
} as const satisfies Record<string, Record<string, readonly SiteFigure[]>>;

export const assessmentKinds = ['architecture', 'process'] as const;
export type AssessmentKind = (typeof assessmentKinds)[number];
export type TopicId = { [Kind in AssessmentKind]: keyof (typeof assessmentTemplates)[Kind] }[AssessmentKind];

const evidence: Record<TopicId, readonly SiteFigure[]> = {
  ...assessmentTemplates.architecture,
  ...assessmentTemplates.process,
};
export const topicIds = Object.keys(evidence) as [TopicId, ...TopicId[]];
export const topicsOf = (kind: AssessmentKind): TopicId[] =>
  topicIds.filter((id) => id in assessmentTemplates[kind]);
export const figuresOf = (topic: TopicId): readonly SiteFigure[] => evidence[topic];

export const ratings = ['good', 'fair', 'poor', 'notApplicable'] as const;
export const risks = ['high', 'medium', 'low'] as const;
export const verdicts = ['accepted', 'declined'] as const;
export const assessmentStates = ['draft', 'awaitingSignature', 'delivered', 'withdrawn'] as const;

export type Topic = { id: TopicId; rating?: (typeof ratings)[number] | undefined; note?: string | undefined };

export type Finding = {
  topic: TopicId;
  title: string;
  observation: string;
  risk: (typeof risks)[number];
  recommendation: string;
  /** One-off, and per year. In minor units of the assessment's currency. */
  cost: number;
  annualBenefit: number;
  /** How both were estimated. */
  assumptions: string;
  /** The time that its action gets, from the day it is accepted. */
  withinDays: number;
};

/** `finding` counts from 1. `action` is the improvement action of an accepted one. */
export type Decision = {
  finding: number;
  verdict: (typeof verdicts)[number];
  by: string;
  at: number;
  reason?: string | undefined;
  action?: string | undefined;
};

export type Assessment = Pick<Metering, 'serviceRequest'> & {
  tenant: string;
  no: string;
  key: string;
  contract: string;
  customer: string;
  customerName: string;
  site: string;
  siteName: string;
  timeZone: string;
  kind: AssessmentKind;
  /** Writes it, and owns the actions that follow from it. */
  assessor: string;
  state: (typeof assessmentStates)[number];
  /** The period of the figures. Null: nothing was measured. */
  from: number;
  to: number;
  figures: Record<SiteFigure, number | null>;
  summary?: string | undefined;
  topics: Topic[];
  findings: Finding[];
  currency: string;
  /** The effort, for contracts that count hours or days. */
  hours: number;
  /** How often it was submitted. */
  version: number;
  hash?: string | undefined;
  approval?: string | undefined;
  signature?: { id: string; name: string; at: number; preset?: Preset | undefined } | undefined;
  /** Why the last submission was rejected. */
  rejection?: string | undefined;
  sentTo?: string | undefined;
  /** In the order in which they were made. A declined recommendation can still be accepted. */
  decisions: Decision[];
  openedAt: number;
  rev: number;
};

export const decisionOn = <D extends Pick<Decision, 'finding'>>(
  decisions: readonly D[],
  finding: number,
): D | undefined => decisions.findLast((one) => one.finding === finding);

export const totalsOf = (
  findings: readonly Pick<Finding, 'cost' | 'annualBenefit'>[],
): { cost: number; annualBenefit: number } => ({
  cost: findings.reduce((sum, one) => sum + one.cost, 0),
  annualBenefit: findings.reduce((sum, one) => sum + one.annualBenefit, 0),
});

/** Rounded up. Null if there is no benefit in money. */
export const paybackMonths = ({
  cost,
  annualBenefit,
}: Pick<Finding, 'cost' | 'annualBenefit'>): number | null =>
  annualBenefit === 0 ? null : Math.ceil((cost * 12) / annualBenefit);
