/** Erasures of persons: who asked and confirmed, how far each has come, one page at a time. */

/** A leased erasure. `place` is where its next page begins; a page whose place has moved on is somebody else's. */
export type ErasureJob = {
  tenant: string;
  person: string;
  place: Place;
  attempts: number;
};

/** `round`: from 1; one more whenever work that was open has been archived since. `after`: the last row looked at. */
export type Place = { round: number; step: string; after?: string };
