/** The steps of an abort that remove something. If one is blocked, a person may skip it. */
export const cleanUpSteps = ['endRehearsal', 'stopDelta', 'discardLoad', 'clearStaging'] as const;
export type CleanUpStep = (typeof cleanUpSteps)[number];

/** What an abort has removed, and what it has left. */
export type CleanUp = {
  /** Set once the loaded data is removed: the rows that were saved first. */
  savedRows?: number;
  /** They are in a MySQL target's ledger. */
  savedInMysql?: true;
  /** The loaded rows stay until the run that `reload` opened replaces them. */
  keepsRows?: true;
  skipped?: CleanUpStep[];
};

export const blockedCleanUp = ({
  abort,
  blockers,
}: {
  abort?: object;
  blockers: readonly { step: string }[];
}): CleanUpStep | undefined =>
  abort && cleanUpSteps.find((name) => blockers.some(({ step }) => step === name));
