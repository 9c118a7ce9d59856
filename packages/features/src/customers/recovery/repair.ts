/** Ends a workflow that cannot go on, recovers what its history holds, and starts a new one from the store. */
import { jobKinds } from '@perennial/domain/platform/background/rules';
import type { Fault } from '@perennial/store/platform/watchdog/port';
import { terminate } from '@perennial/temporal/terminate';
import { compare, type Subject } from './compare.ts';
import { compareReport } from './compare-report.ts';
import { compareSite } from './compare-site.ts';
import { type Note, type Reconciling, scopeOf } from './context.ts';
import type { Diagnosis } from './diagnose.ts';
import { kinds } from './kinds.ts';
import { restartWaves } from './restart-run.ts';

type Compare = (context: Reconciling, subject: Subject, note: Note) => Promise<void>;

const compareWaves: Compare = async (context, { tenant, no }, note) => {
  const upgrade = await context.store.upgrades.get(scopeOf(tenant), no);
  for (const wave of upgrade ? await restartWaves(context, upgrade) : [])
    note('restarted', `wave ${wave} was lost`);
};

/** A job keeps its state in the store. An interrupted drill would count the pause as recovery time. */
const restartableJobs = jobKinds.filter((kind) => kind !== 'drill');
const leaveToRelay: Compare = async (_, __, note) => note('restarted', 'the relay starts it again');

const comparers: Record<string, Compare> = {
  ...Object.fromEntries(restartableJobs.map((kind) => [kind, leaveToRelay])),
  'ticket': (context, subject, note) => compare(context, kinds.ticket, subject, note),
  'migration': (context, subject, note) => compare(context, kinds.migration, subject, note),
  'upgrade': async (context, subject, note) => {
    await compare(context, kinds.upgrade, subject, note);
    await compareWaves(context, subject, note);
  },
  'wave': compareWaves,
  'copy-table': async (_, __, note) => note('restarted', 'its migration takes over'),
  'site-upgrade': compareSite,
  'approval': (context, subject, note) => compare(context, kinds.approval, subject, note),
  'quarterly-report': compareReport,
};

const reasonsToEnd: Partial<Record<Fault, string>> = {
  failing: 'its workflow tasks were failing',
  timingOut: 'its workflow tasks kept timing out',
  behind: 'its workflow was reset or behind the store',
};

export const isRepairable = (kind: string): boolean => kind in comparers;

export const repair = async (
  context: Reconciling,
  subject: Subject,
  { fault, run }: Diagnosis,
  note: Note,
): Promise<void> => {
  const reason = fault && reasonsToEnd[fault];
  if (reason && run) {
    if (context.dryRun) return note('restarted', reason);
    // By run id, so that a replacement which somebody else has just started is spared.
    await terminate(context.client, run, `Perennial restarts it from the store: ${reason}`);
  }
  await comparers[subject.kind]?.(context, subject, (outcome, detail) =>
    note(outcome, (outcome === 'restarted' && reason) || detail),
  );
};
