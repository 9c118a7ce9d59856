import type { KeyRef } from '@perennial/domain/scope/rules';
/** Satisfaction surveys (满意度调查) of a contract. Scores are 1 to 5, as the ratings of tickets are. */

export const surveyKinds = ['periodic', 'annual'] as const;
export type SurveyKind = (typeof surveyKinds)[number];

export const surveyIntervals = ['month', 'quarter', 'half-year', 'none'] as const;

export const questions = ['overall', 'speed', 'quality', 'communication', 'value'] as const;
export type Question = (typeof questions)[number];

/** Only `overall` must be answered. */
export const questionsOf = (kind: SurveyKind): Question[] =>
  questions.filter((question) => kind === 'annual' || question !== 'value');

export const scores = [1, 2, 3, 4, 5] as const;
export const maxRecipients = 200;
export const maxComment = 2_000;

export type Scores = { overall: number } & { [Q in Exclude<Question, 'overall'>]?: number | undefined };

export type Answer = {
  at: number;
  via: 'link' | 'portal' | 'key';
  key?: KeyRef | undefined;
  scores: Scores;
  comment?: string | undefined;
};

export type SurveyInvitation = {
  person: string;
  /** SHA-256 of the secret of each link that was sent. */
  links: string[];
  answer?: Answer | undefined;
  /** The improvement action that a low score has opened. */
  followUp?: string | undefined;
};

export type SurveySettings = {
  /** Empty: all of the customer's people. */
  people: string[];
  openDays: number;
  /** An overall score of this or less opens a follow-up. */
  lowScore: number;
  /** Who follows up. */
  owner: string;
};

export const surveyDefaults = { people: [], openDays: 14, lowScore: 2 } satisfies Partial<SurveySettings>;

export type SurveyPlan = SurveySettings & {
  tenant: string;
  /** The contract's. */
  id: string;
  customer: string;
  every: (typeof surveyIntervals)[number];
  annual: boolean;
  /** Surveys that were due before this instant are not sent. */
  since: number;
  openedAt: number;
  rev: number;
};

export type Survey = Pick<SurveySettings, 'lowScore' | 'owner'> & {
  tenant: string;
  /** Such as `SV-1001`. */
  no: string;
  customer: string;
  contract: string;
  kind: SurveyKind;
  invitations: SurveyInvitation[];
  closesAt: number;
  sentAt?: number | undefined;
  remindedAt?: number | undefined;
  /** Set once it has expired and its follow-ups are open. */
  closed?: true;
  openedAt: number;
  rev: number;
};

export const needsFollowUp = ({ lowScore }: Survey, { answer, followUp }: SurveyInvitation): boolean =>
  answer !== undefined && answer.scores.overall <= lowScore && followUp === undefined;
