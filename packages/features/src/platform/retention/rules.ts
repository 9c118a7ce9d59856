export const retentionKinds = ['deliveries', 'originalMails', 'probeResults'] as const;
export type RetentionKind = (typeof retentionKinds)[number];

/** A yearly assessment reads the daily probe results of its whole year. */
export const minDays: Record<RetentionKind, number> = {
  deliveries: 30,
  originalMails: 30,
  probeResults: 400,
};
export const maxDays = 36_500;

/** In days. A kind without a period is kept for ever, except probe results, which are kept for their minimum. */
export type RetentionPeriods = Partial<Record<RetentionKind, number>>;

/** Null turns a period off, and one that is left out stays. */
export type PeriodChanges = Partial<Record<RetentionKind, number | null>>;

export type Retention = { periods: RetentionPeriods; hold?: { reason: string; by: string; at: number } };

/** Of the items that are older than their period. */
export type PurgeCount = { kind: RetentionKind; removable: number; protected: number };

export const withChanges = (periods: RetentionPeriods, changes: PeriodChanges): RetentionPeriods =>
  Object.fromEntries(
    retentionKinds.flatMap((kind) => {
      const days = changes[kind] === undefined ? periods[kind] : changes[kind];
      return days ? [[kind, days]] : [];
    }),
  );
