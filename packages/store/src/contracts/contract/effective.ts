/** Which version of a contract holds when. */
import { dayMs, dayOf } from '@perennial/domain/contracts/calendar/dates';
import { instantOf } from '@perennial/domain/contracts/calendar/zone';

type Version = { version: number; effectiveFrom: number };

/** The first instant of a contract's first day. */
export const startOf = ({ from, timeZone }: { from: string; timeZone: string }): number =>
  instantOf(timeZone, (dayOf(from) ?? 0) * dayMs);

/** The first instant after a contract's last day. */
export const endOf = ({ to, timeZone }: { to: string; timeZone: string }): number =>
  instantOf(timeZone, ((dayOf(to) ?? 0) + 1) * dayMs);

/**
 * The one that has taken effect last; of two with the same instant the later version. An amendment from before the first
 * version replaces that altogether.
 */
export const effectiveAt = <V extends Version>(versions: readonly V[], at: number): V | undefined =>
  versions
    .filter((v) => v.effectiveFrom <= at)
    .filter((v, _, begun) => v.version > 1 || begun.length === 1)
    .reduce<V | undefined>(
      (best, v) =>
        best === undefined ||
        v.effectiveFrom > best.effectiveFrom ||
        (v.effectiveFrom === best.effectiveFrom && v.version > best.version)
          ? v
          : best,
      undefined,
    );

/** The version that was made last, of those that have taken effect. It differs from `effectiveAt` after back-dating. */
export const newestAt = <V extends Version>(versions: readonly V[], at: number): V | undefined =>
  versions.filter((v) => v.effectiveFrom <= at).toSorted((a, b) => b.version - a.version)[0];

/** A contract has one start. A back-dated amendment that moves it also sets the term of the versions that follow it. */
export const withTermOf = <C extends { from: string; to: string }>(newest: C | undefined, contract: C): C =>
  newest && newest.from !== contract.from ? { ...contract, from: newest.from, to: newest.to } : contract;

/** What is booked after the term has ended, such as a ticket that closes late, belongs to the period of its last day. */
export const bookingSpan = (
  term: { to: string; timeZone: string },
  { from, to }: { from: number; to: number },
): { from: number; to: number } => {
  const end = endOf(term);
  return { from: from >= end ? Infinity : from, to: to >= end ? Infinity : to };
};

/** The part of a span up to and including an instant. */
export const upTo = (
  { from, to }: { from: number; to: number },
  at: number,
): { from: number; to: number } => ({ from, to: Math.max(from, Math.min(to, at + 1)) });
