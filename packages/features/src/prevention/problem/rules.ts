/** A problem (问题): the cause behind one or more incidents, what is done about it, and whether that worked. */
import type { FaultClass, Level } from '@perennial/domain/desk/ticket/rules';

/** `resolved`: its actions are done, and it is observed until its check. */
export const problemStates = ['proposed', 'investigating', 'resolved', 'closed', 'dismissed'] as const;
export type ProblemState = (typeof problemStates)[number];

export const problemOrigins = ['p1', 'recurring', 'manual'] as const;

export const causeCategories = [
  'software',
  'configuration',
  'data',
  'infrastructure',
  'process',
  'people',
  'supplier',
] as const;
export type CauseCategory = (typeof causeCategories)[number];

export const problemActionKinds = ['corrective', 'preventive'] as const;

export const checkResults = ['effective', 'recurred', 'inconclusive'] as const;
export const inconclusiveReasons = ['noContract', 'noActivity', 'unclassified'] as const;

export const problemLimits = { incidents: 200, notes: 100, actions: 50, causes: 50 } as const;

/** So many incidents of one fault within so many days are a recurring fault. */
export const recurring = { count: 3, days: 30 } as const;

export type Incident = {
  no: string;
  customer: string;
  contract: string;
  site: string;
  module: string;
  class?: FaultClass | undefined;
  /** Of an alert. */
  fingerprint?: string | undefined;
  majorIncident?: string | undefined;
  /** An answer resolved it, and triage found no fault. It counts only if its title recurs. */
  isAnswered?: true;
  level: Level;
  title: string;
  openedAt: number;
};

export type RootCause = {
  category: CauseCategory;
  summary: string;
  /** Five whys: each answer explains the one before. */
  whys?: string[] | undefined;
  /** Contributing factors, as in a fishbone diagram. */
  factors?: { category: CauseCategory; text: string }[] | undefined;
};

export type EffectCheck = {
  /** The observation ran from `from` until `at`. */
  from: number;
  at: number;
  result: (typeof checkResults)[number];
  reason?: (typeof inconclusiveReasons)[number] | undefined;
  recurrences: string[];
};

export type Problem = {
  tenant: string;
  /** Such as `PB-1001`. */
  no: string;
  state: ProblemState;
  origin: (typeof problemOrigins)[number];
  /** Opening a problem with the key of an open one returns that one. */
  key: string;
  title: string;
  owner?: string | undefined;
  incidents: (Incident & { linkedAt: number })[];
  /** Tickets that somebody has unlinked. They have another cause. */
  excluded: string[];
  /** Staff's additions to the timeline. */
  notes: { at: number; text: string; by: string }[];
  /** Every version, oldest first, so that a report can be reproduced. */
  causes: (RootCause & { at: number; by: string })[];
  workaround?: string | undefined;
  /** The knowledge base article. */
  knownError?: string | undefined;
  /** Improvement actions. */
  actions: { no: string; kind: (typeof problemActionKinds)[number]; customer: string }[];
  /** The only free text that customers read. */
  statement?: string | undefined;
  observation?: { from: number; until: number } | undefined;
  checks: EffectCheck[];
  /** Why it was dismissed, or closed without a conclusive check. */
  outcome?: string | undefined;
  /** The customers who may read it. */
  sharedWith: string[];
  openedAt: number;
  rev: number;
};

/** The states in which each step is possible. */
export const problemSteps = {
  accept: ['proposed'],
  dismiss: ['proposed', 'investigating'],
  resolve: ['investigating'],
  close: ['resolved'],
  reopen: ['resolved', 'closed', 'dismissed'],
  edit: ['proposed', 'investigating', 'resolved'],
  analyse: ['proposed', 'investigating'],
} as const satisfies Record<string, readonly ProblemState[]>;
export type ProblemStep = keyof typeof problemSteps;

/** Each route of a problem, and the kind of step that it is. */
export const stepNeeds = {
  accept: 'accept',
  dismiss: 'dismiss',
  resolve: 'resolve',
  close: 'close',
  reopen: 'reopen',
  'edit': 'edit',
  'link': 'edit',
  'note': 'edit',
  'known-error': 'edit',
  unlink: 'analyse',
  cause: 'analyse',
  action: 'analyse',
} as const satisfies Record<string, ProblemStep>;

export const mayTake = (step: ProblemStep, state: ProblemState): boolean =>
  problemSteps[step].some((one) => one === state);

export const timelineEvents = [
  'lastChange',
  'opened',
  'responded',
  'workaround',
  'resolved',
  'closed',
  'note',
] as const;
export type TimelineEntry = {
  at: number;
  event: (typeof timelineEvents)[number];
  ticket?: string;
  text?: string | undefined;
};
