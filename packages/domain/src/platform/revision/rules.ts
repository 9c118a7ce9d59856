/** Numbered revisions of a text that is reviewed before it is published. Readers keep the published one meanwhile. */

export const revisionStates = [
  'draft',
  'in-review',
  'published',
  'superseded',
  'withdrawn',
  'discarded',
] as const;
export type RevisionState = (typeof revisionStates)[number];

export const revisionSteps = ['submit', 'publish', 'return', 'discard', 'withdraw'] as const;
export type RevisionStep = (typeof revisionSteps)[number];

/** Who did something, and when. */
export type Stamp = { by: string; at: number; note?: string | undefined };

export type Revision<Content> = {
  /** From 1, without gaps. */
  number: number;
  state: RevisionState;
  /** Changes only while the revision is a draft. */
  content: Content;
  /** The last edit. Its note says what the revision changes. */
  edited: Stamp;
  /** The last review: the one that published it, or that returned it to its author. */
  reviewed?: Stamp | undefined;
};

/** `latest` has the highest number, and may be the published revision itself. */
export type Revised<Content> = { latest: Revision<Content>; published?: Revision<Content> | undefined };

export const isPending = (state: RevisionState): state is 'draft' | 'in-review' =>
  state === 'draft' || state === 'in-review';

export const allowedSteps = ({ latest, published }: Revised<unknown>): RevisionStep[] => {
  const allowed: Record<RevisionStep, boolean> = {
    submit: latest.state === 'draft',
    publish: latest.state === 'in-review',
    return: latest.state === 'in-review',
    discard: isPending(latest.state),
    withdraw: published !== undefined,
  };
  return revisionSteps.filter((step) => allowed[step]);
};
