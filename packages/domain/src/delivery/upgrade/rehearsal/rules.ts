/** Where a plan is rehearsed: at a staging site, on a scratch copy of a production site, or, with a waiver, nowhere. */

export type Rehearsal = {
  site: string;
  /** Rehearse on a temporary copy of `site`, which `recipe.scratch` makes. */
  scratch?: boolean;
  /** Do not rehearse. The customer's owner must sign for that. */
  waived?: boolean;
  /** With `waived`: how long each step is assumed to take, for finding a window. */
  stepMs?: number;
};

/** The customer's owner signs both: `scratch` before the copy is made, `waiver` together with the plan. */
export const rehearsalGates = ['scratch', 'waiver'] as const;
export type RehearsalGate = (typeof rehearsalGates)[number];

export const rehearsalGateOf = ({ scratch, waived }: Rehearsal): RehearsalGate | undefined => {
  if (waived) return 'waiver';
  return scratch ? 'scratch' : undefined;
};

/** The rehearsal's name among the upgrade's sites. No registered site has an `@`, so nothing takes a copy for its source. */
export const rehearsalId = (rehearsal: Rehearsal): string => {
  const gate = rehearsalGateOf(rehearsal);
  return gate ? `${rehearsal.site}@${gate}` : rehearsal.site;
};

/** The site of which `id` is the scratch copy, if it is one. */
export const copiedSite = (id: string): string | undefined => /^(.+)@scratch$/.exec(id)?.[1];
