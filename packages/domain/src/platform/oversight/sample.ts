/**
 * Which tickets are looked at. Anybody can draw them again from the events: the first of each kind in a period, and of the
 * others those whose hash says so. It covers the instant of the event to the millisecond, so nobody can choose to be left out.
 */

import { isTold } from '../../contracts/quarterly-report/is-told.ts';
import { textHash } from '../hash/text.ts';
import { type Drawn, type Mark, markKinds, type Oversight, type Review } from './rules.ts';

export const oneIn = 5;

export type Marked = { no: string; marks?: readonly Mark[] };
type Of = { contract: string; period: { name: string; from: number }; until: number };

const isHit = ({ contract, period }: Of, no: string, { kind, at }: Mark): boolean =>
  Number.parseInt(textHash(`${contract}/${period.name}/${kind}/${no}/${at}`).slice(0, 8), 16) % oneIn === 0;

/** These end a ticket's clocks without a result, or can spare it the six steps, so every one is sampled. */
const isAlwaysSampled = (kind: Mark['kind']): boolean =>
  kind === 'merged' || kind === 'cancelled' || kind === 'retyped' || kind === 'refiled';

const numbers = new Intl.Collator('en', { numeric: true });
const byNumber = ([a]: [string, unknown], [b]: [string, unknown]): number => numbers.compare(a, b);

type Found = { no: string; mark: Mark };

/** A ticket counts once for each kind, by its first mark in the period. */
const foundOf = (of: Of, tickets: readonly Marked[], kind: Mark['kind']): Found[] =>
  tickets
    .flatMap(({ no, marks = [] }) => {
      const mark = marks.find((one) => one.kind === kind && isTold(of, one.at));
      return mark ? [{ no, mark }] : [];
    })
    .toSorted((a, b) => a.mark.at - b.mark.at || a.no.localeCompare(b.no));

export const sample = (of: Of, tickets: readonly Marked[], reviews: readonly Review[] = []): Oversight => {
  const found = markKinds
    .map((kind) => ({ kind, all: foundOf(of, tickets, kind) }))
    // Reports of earlier releases have no rows for them, and must be reproducible from their facts.
    .filter(({ kind, all }) => all.length > 0 || !isAlwaysSampled(kind));
  const drawn = found.map(({ kind, all }) => ({
    kind,
    all: all.filter(({ no, mark }, i) => i === 0 || isAlwaysSampled(kind) || isHit(of, no, mark)),
  }));
  const marksOf = Map.groupBy(
    drawn.flatMap(({ all }) => all),
    ({ no }) => no,
  );
  return {
    oneIn,
    kinds: found.map(({ kind, all }, i) => ({
      kind,
      marked: all.length,
      drawn: drawn[i]?.all.length ?? 0,
    })),
    tickets: [...marksOf].toSorted(byNumber).map(([ticket, all]): Drawn => {
      const marks = all.map(({ mark }) => mark).toSorted((a, b) => a.at - b.at);
      // Whoever signed before the last of them has not seen it.
      const review = reviews.find((one) => one.ticket === ticket && marks.every(({ at }) => at <= one.at));
      return { ticket, marks, ...(review ? { review } : {}) };
    }),
  };
};
