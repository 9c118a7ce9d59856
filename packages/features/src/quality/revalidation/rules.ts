/** The revalidation of one site after one upgrade. Instants are epoch ms. */

import type { PerformerRole, Reported } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { Person } from '@perennial/domain/platform/signature/rules';
import type { Bilingual } from '@perennial/domain/quality/requirement/rules';

export const revalidationSubject = 'revalidation';

/** `cancelled`: the site does not have the release, and no test ran on it. */
export const revalidationStates = ['planned', 'open', 'awaitingSignature', 'signed', 'cancelled'] as const;
export type RevalidationState = (typeof revalidationStates)[number];

export const conclusions = ['passed', 'passedWithDeviations', 'incomplete', 'failed'] as const;
export type Conclusion = (typeof conclusions)[number];

export const isPassing = (conclusion: Conclusion | undefined): boolean =>
  conclusion === 'passed' || conclusion === 'passedWithDeviations';

export const testVerdicts = ['passed', 'failed', 'inconclusive'] as const;
export type TestVerdict = (typeof testVerdicts)[number];

/** Why a requirement is tested. `unknown`: nothing shows that the release leaves it alone. */
export type ImpactReason =
  'risk' | 'module' | 'table' | 'interface' | 'customization' | 'regulation' | 'own' | 'unknown';

/** What the records show of a deviation since it occurred. */
export const deviationStates = [
  'passed',
  'failed',
  'notRepeated',
  'removed',
  'accepted',
  'rolledBack',
  'reinstalled',
] as const;

/** `elsewhere` is another customer's system, and has no name. */
export const placeKinds = ['site', 'testSystem', 'copy', 'elsewhere', 'vendor'] as const;
export type Place = { kind: (typeof placeKinds)[number]; name?: string };

/** A site's impact, and with it the tests to run. The statement of the plan's approval binds it. */
export type Protocol = {
  planHash: string;
  from: string;
  to: string;
  intendedUse?: Bilingual | undefined;
  /** Absent if a release between the two versions does not name its modules. */
  modules?: string[] | undefined;
  rehearsal?: Place | undefined;
  /** What the rehearsal changed, if it compared the data. `withheld` counts names that may be another customer's. */
  tables?: { names: string[]; withheld: number } | undefined;
  customizations: { id: string; name: string }[];
  interfaces: { id: string; name: string; kind: string }[];
  affected: { key: string; reasons: ImpactReason[] }[];
};

export type Note = { text: string; by: Person; at: number };

export const editionEndings = ['rejected', 'expired', 'withdrawn'] as const;

/** A pack as it was submitted. Its text is the attachment `hash`. */
export type Edition = {
  number: number;
  hash: string;
  version: string;
  conclusion: Conclusion;
  installedAt: number;
  approval?: string;
  signed?: { by: string; at: number };
  /** Why it was not signed. It is `withdrawn` when its records change. */
  ended?: { how: (typeof editionEndings)[number]; reason?: string | undefined };
  /** A high-risk test failed after the signature. Only another signed edition validates the site again. */
  isRefuted?: true;
};

export type Progress = {
  conclusion: Conclusion;
  /** Tests without a result, and the roles that must supply them. */
  missing: number;
  waitingFor: PerformerRole[];
  openDeviations: number;
};

export type Revalidation = {
  tenant: string;
  customer: string;
  no: string;
  site: string;
  siteName: string;
  customerName: string;
  timeZone: string;
  upgrade: string;
  product: string;
  version: string;
  owner: string;
  state: RevalidationState;
  /** One for each plan that was put to the signers. */
  protocols: Protocol[];
  /** The ids of all deviations so far, in the order of their numbers. */
  deviationIds?: string[];
  /** Of deviations. A later one replaces an earlier one, and the pack prints both. */
  outcomes: (Note & { deviation: string })[];
  remark?: Note | undefined;
  editions: Edition[];
  /** Derived from the results, for lists and the inbox. */
  progress?: Progress | undefined;
  /** When somebody asked for the probes to run again. */
  repeatAt?: number | undefined;
  /** When a person last added a result or an outcome. */
  editedAt?: number;
  notifiedAt?: number | undefined;
  openedAt: number;
  rev: number;
};

export type TestResult = {
  /** `{requirement}/{test}` */
  test: string;
  /** Of the test as the plan had it. A result says nothing about a test that was edited since. */
  testHash: string;
  /** The requirement is the own one of the run's customer. */
  isOwn?: true;
  verdict: TestVerdict;
  observed: Bilingual;
  at: number;
};

/** The `target` of the runs of a rehearsal, which all sites of its upgrade share. */
export const rehearsalTarget = '@rehearsal';

/** Results that were stored together. They are never changed or removed. */
export type TestRun = {
  tenant: string;
  /** Whose system was tested. */
  customer: string;
  id: string;
  upgrade: string;
  target: string;
  version: string;
  place: Place;
  reported?: Reported;
  results: TestResult[];
  openedAt: number;
  rev: number;
};

export const lastSigned = ({ editions }: Pick<Revalidation, 'editions'>): Edition | undefined =>
  editions.findLast(({ signed }) => signed);
