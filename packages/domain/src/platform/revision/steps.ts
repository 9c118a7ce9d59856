/** How revisions change. */
import { msg } from '@perennial/messages/message';
import { DomainError } from '../../errors.ts';
import {
  allowedSteps,
  isPending,
  type Revised,
  type Revision,
  type RevisionStep,
  type Stamp,
} from './rules.ts';

/** `retired` is the published revision that the change has replaced or withdrawn. */
export type RevisionChange<Content> = Revised<Content> & { retired?: Revision<Content> | undefined };

/** Edits the pending revision, which takes it out of review, or starts a new one. */
export const edit = <Content>(
  old: Revised<Content> | undefined,
  content: Content,
  edited: Stamp,
): Revised<Content> => {
  const pending = old && isPending(old.latest.state) ? old.latest : undefined;
  const number = pending?.number ?? (old?.latest.number ?? 0) + 1;
  return { published: old?.published, latest: { ...pending, number, state: 'draft', content, edited } };
};

/** @throws DomainError `revision.illegalStep` or `revision.ownWork` */
export const takeStep = <Content>(
  old: Revised<Content>,
  step: RevisionStep,
  stamp: Stamp,
): RevisionChange<Content> => {
  const { latest, published } = old;
  const allowed = allowedSteps(old);
  if (!allowed.includes(step)) {
    const params = { number: latest.number, revisionState: latest.state, revisionStep: step };
    throw new DomainError('revision.illegalStep', msg('revision.illegalStep', params), { allowed });
  }
  switch (step) {
    case 'submit':
      return { published, latest: { ...latest, state: 'in-review', reviewed: undefined } };
    case 'return':
      return { published, latest: { ...latest, state: 'draft', reviewed: stamp } };
    case 'discard':
      return { published, latest: { ...latest, state: 'discarded' } };
    case 'publish': {
      if (stamp.by === latest.edited.by) throw new DomainError('revision.ownWork', msg('revision.ownWork'));
      const next: Revision<Content> = { ...latest, state: 'published', reviewed: stamp };
      return { latest: next, published: next, retired: published && { ...published, state: 'superseded' } };
    }
    case 'withdraw': {
      const retired: Revision<Content> = { ...(published ?? latest), state: 'withdrawn' };
      return { latest: retired.number === latest.number ? retired : latest, published: undefined, retired };
    }
  }
};
