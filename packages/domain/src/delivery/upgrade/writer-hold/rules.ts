/** The writer hold keeps other accounts and scheduled jobs from writing while a site is upgraded or rolled back. */

export type WriterSettings = {
  builtIn?: boolean;
  detectApplication?: boolean;
  endSessions?: boolean;
  commands?: { id: string; hold: string; release: string }[];
};

export const holdCheck = 'site.writers';
export const releaseCheck = 'site.writersReleased';

/** The step of the hold that ends open transactions. It has nothing to release. */
export const sessionsStep = 'hold-sessions';

export const writerKinds = ['account', 'job', 'command', 'session'] as const;

/** `gone`: a job or a privilege could not be given back, because its object no longer exists. `ended`: a session. */
export const writerStates = ['held', 'unheld', 'ended', 'gone'] as const;

export const unheldReasons = [
  'ownAccount',
  'application',
  'excluded',
  'serverWide',
  'sharedRole',
  'noPrivilege',
  'unknown',
  'failed',
] as const;

export type Writer = {
  state: (typeof writerStates)[number];
  kind: (typeof writerKinds)[number];
  /** `*` if the list could not be read. */
  name: string;
  why?: (typeof unheldReasons)[number];
};

/** What a step printed. `releasedAt`: when somebody released the hold at the site, by the site's clock. */
export type WriterReport = { writers: Writer[]; releasedAt?: number };

export type WriterHold = {
  from: number;
  /** Absent while it lasts. */
  to?: number;
  /** The person who released it through Perennial. */
  releasedBy?: string;
  releasedAtSite?: true;
  /** Why the last release failed. */
  failure?: string;
  writers: Writer[];
  /** There were more than `maxWriters`. The steps' output names them all. */
  isCut?: true;
};

export const maxWriters = 200;

/** `baseline`: the snapshot will be taken under this hold. `restored`: it has just been restored. */
export type HoldPhase = 'baseline' | 'again' | 'restored';

/** Accepts the stored and the HTTP form. */
export const openHold = <Hold extends { to?: unknown }>(site: { writerHolds?: Hold[] }): Hold | undefined =>
  site.writerHolds?.find(({ to }) => to === undefined);

export const distinctWriters = (writers: readonly Writer[]): Writer[] => [
  ...new Map(writers.map((one) => [`${one.state} ${one.kind} ${one.name}`, one])).values(),
];
