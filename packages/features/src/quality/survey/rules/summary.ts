/** Response rate, scores and trend. A figure without answers is null, never zero. */

import { isSatisfied } from '@perennial/domain/desk/ticket/satisfaction';
import type { Survey } from '../model.ts';
import { type Question, questions, type SurveyKind } from '../rules.ts';

export type SurveyFigures = {
  invited: number;
  answered: number;
  responsePct: number | null;
  /** The mean overall score, 1 to 5. */
  mean: number | null;
  /** Overall scores of 4 and 5 ÷ all answers. */
  satisfiedPct: number | null;
  lowScores: number;
  means: Record<Question, number | null>;
};

export type Satisfaction = SurveyFigures & {
  /** Oldest first. */
  surveys: (SurveyFigures & { no: string; kind: SurveyKind; openedAt: number })[];
  /** The mean of the last answered survey minus that of the one before. */
  change: number | null;
};

const percent = (part: number, all: number): number | null =>
  all === 0 ? null : Math.floor((part * 1_000) / all) / 10;

const rounded = (value: number): number => Math.round(value * 100) / 100;

export const meanOf = (values: number[]): number | null =>
  values.length === 0 ? null : rounded(values.reduce((sum, one) => sum + one, 0) / values.length);

/** Counts the answers given up to `asOf`. */
export const figuresOf = (surveys: readonly Survey[], asOf: number): SurveyFigures => {
  const invited = surveys.reduce((sum, { invitations }) => sum + invitations.length, 0);
  const answers = surveys.flatMap(({ invitations, lowScore }) =>
    invitations.flatMap(({ answer }) => (answer && answer.at <= asOf ? { ...answer.scores, lowScore } : [])),
  );
  const means = Object.fromEntries(
    questions.map((question) => [question, meanOf(answers.flatMap((one) => one[question] ?? []))]),
  ) as SurveyFigures['means'];
  return {
    invited,
    answered: answers.length,
    responsePct: percent(answers.length, invited),
    mean: means.overall,
    means,
    satisfiedPct: percent(answers.filter(({ overall }) => isSatisfied(overall)).length, answers.length),
    lowScores: answers.filter(({ overall, lowScore }) => overall <= lowScore).length,
  };
};

export const satisfactionOf = (all: readonly Survey[], asOf: number): Satisfaction => {
  const sent = all.filter(({ openedAt }) => openedAt <= asOf).sort((a, b) => a.openedAt - b.openedAt);
  const surveys = sent.map((one) => ({
    no: one.no,
    kind: one.kind,
    openedAt: one.openedAt,
    ...figuresOf([one], asOf),
  }));
  const [last, before] = surveys.flatMap(({ mean }) => mean ?? []).reverse();
  const change = last === undefined || before === undefined ? null : rounded(last - before);
  return { ...figuresOf(sent, asOf), surveys, change };
};
