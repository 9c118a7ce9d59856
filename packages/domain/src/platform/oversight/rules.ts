/**
 * Oversight 抽查: what can make figures look better than the service was is looked at by somebody who had no part in it.
 */
export const markKinds = [
  'releveled',
  'held',
  'closed-late',
  'reopened',
  'merged',
  'cancelled',
  'retyped',
  'refiled',
] as const;
/** Level changed; clock stopped; closed after a promise to the customer was broken; solution did not hold; ended unresolved; type changed; replaces a refiled ticket. */
export type MarkKind = (typeof markKinds)[number];

/** `at`: epoch ms of the event. */
export type Mark = { kind: MarkKind; at: number };

export const verdicts = ['in-order', 'finding'] as const;
export type Verdict = (typeof verdicts)[number];

/** Of one ticket in one period; by whom as an id of the register. */
export type Review = { ticket: string; verdict: Verdict; by: string; at: number };

/** A ticket that was drawn. `review` is there once somebody has signed for all of its marks. */
export type Drawn = { ticket: string; marks: Mark[]; review?: Review };

export type Oversight = {
  /** Of how many marked tickets one is drawn, beside the first of each kind. */
  oneIn: number;
  kinds: { kind: MarkKind; marked: number; drawn: number }[];
  tickets: Drawn[];
};
