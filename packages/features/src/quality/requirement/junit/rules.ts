export type TestCase = {
  /** The `classname` attribute: a class, a module or a file. */
  group: string;
  name: string;
  outcome: 'passed' | 'failed' | 'skipped';
  /** The keys of the requirements that it names. */
  keys?: string[];
};

/** `retested`: some cases did not pass at first, and each of them has passed in a later file. */
export const evidenceStates = ['failed', 'missing', 'inconclusive', 'retested', 'passed'] as const;
export type EvidenceState = (typeof evidenceStates)[number];

export const junitLimits = {
  megabytes: 10,
  casesPerFile: 20_000,
  files: 1_000,
  casesPerRelease: 100_000,
} as const;
