/** A migration, upgrade or site that was restarted from its stored record waits for a person behind one blocker. */
import type { Blocker } from '../rules.ts';

export const interruptedStep = 'workflow';

export const interruptionOf = ({ blockers }: { blockers: readonly Blocker[] }): Blocker | undefined =>
  blockers.find(({ step }) => step === interruptedStep);

/** In the input of a step: the last event that its workflow knew. Absent if an earlier release scheduled the step. */
export type Positioned = { knownSeq?: number };
