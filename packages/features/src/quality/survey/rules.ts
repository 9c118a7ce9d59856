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
