/** What upgrades leave at a site, and why each thing is still there. Instants are epoch ms. */

/** `backup` includes snapshots. */
export const leftoverKinds = ['backup', 'safetyCopy', 'artifacts', 'listings'] as const;

export const leftoverStates = [
  'off',
  'legalHold',
  'unmanaged',
  'unresolved',
  'reversible',
  'newest',
  'recent',
  'needsConsent',
  'awaitingConsent',
  'refused',
  'due',
  'removed',
] as const;
export type LeftoverState = (typeof leftoverStates)[number];

export type Leftover = {
  upgrade: string;
  /** The upgrade's latest attempt at the site. */
  attempt: number;
  planHash: string;
  kind: (typeof leftoverKinds)[number];
  location: string;
  madeAt: number;
};

export type RetainedItem = Leftover & {
  state: LeftoverState;
  until?: number;
  approval?: string;
  removedAt?: number;
};

export const isCopy = ({ kind }: Leftover): boolean => kind === 'backup' || kind === 'safetyCopy';

/** A retry writes its artifacts and listings to the same place again, but never a copy. */
export const isSame = (a: Leftover, b: Leftover): boolean =>
  a.upgrade === b.upgrade && a.location === b.location && (isCopy(a) || a.attempt === b.attempt);
