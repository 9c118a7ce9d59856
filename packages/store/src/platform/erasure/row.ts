import type { Person } from '@perennial/domain/customers/register/schema';
import type {
  Erasure,
  ErasureState,
  RetainedKind,
  ReviewItem,
} from '@perennial/domain/platform/erasure/rules';
import type { Identifiers } from '@perennial/domain/platform/erasure/terms';
import type { ErasureJob, Place } from './port.ts';

/** `{tenant}/{person}`: one per person; asking anew replaces one that was cancelled. */
export type ErasureRow = Omit<Erasure, 'state' | 'name'> & {
  _id: string;
  /** A contact or requester as they were at the request, until it is confirmed or cancelled. */
  unregistered?: Person;
  phase: ErasureState;
  /** Of the queue: `queued` while there is something to carry out. */
  state: 'idle' | 'queued' | 'done';
  dueAt: number;
  attempts: number;
  rev: number;
  round: number;
  step: string;
  /** `''` where a step begins. */
  after: string;
  /** What is searched for: gathered when it was confirmed, forgotten with the last page. */
  identifiers?: Identifiers;
  /** The identifiers' addresses that nobody else has. */
  ownAddresses?: Identifiers;
  /** The numbers of the tickets that the person requested or wrote to. */
  tickets?: string[];
  /** The review was complete before this round, which lists nothing. */
  isReviewed?: true;
  /** Rows met in this round that must change, but cannot yet. */
  blocked?: { collection: string; id: string; record: string }[];
  /** The keys of the swept tickets whose workflows still run; see `open-tickets.ts`. */
  openTickets?: string[];
  /** Rows met in this round that name the person and stay. */
  kept: Partial<Record<RetainedKind, number>>;
  /** Of the trail, the streams that are about the person alone: `login/{account}`. */
  streams: string[];
  accounts: string[];
};

/** `round` is the last one that found the value. */
export type ErasureItemRow = ReviewItem & { _id: string; tenant: string; person: string; round: number };

/** Open tickets come first, so that one that is archived meanwhile is met again. */
export const firstSweep = 'tickets';

const beforeSweeps = ['identity', 'accounts', 'register'];

/** Starts the sweeps again, unless they are still to come. */
export const nextRound = ({ round, step }: ErasureRow): Partial<ErasureRow> =>
  beforeSweeps.includes(step) ? {} : { round: round + 1, step: firstSweep, after: '', kept: {}, blocked: [] };

export const viewOf = (row: ErasureRow): Erasure => {
  const { tenant, person, phase, asked, confirmed, cancelled, counts, remaining, retained, doneAt, error } =
    row;
  return {
    tenant,
    person,
    ...(row.unregistered && { name: row.unregistered.name }),
    state: phase,
    asked,
    ...(confirmed === undefined ? {} : { confirmed }),
    ...(cancelled === undefined ? {} : { cancelled }),
    counts,
    remaining,
    retained,
    ...(row.review && { review: row.review }),
    ...(row.byText && { byText: true }),
    ...(doneAt === undefined ? {} : { doneAt }),
    ...(error === undefined || error === '' ? {} : { error }),
  };
};

export const placeOf = ({ round, step, after }: Pick<ErasureRow, 'round' | 'step' | 'after'>): Place => ({
  round,
  step,
  ...(after === '' ? {} : { after }),
});

export const jobOf = (row: ErasureRow): ErasureJob => ({
  tenant: row.tenant,
  person: row.person,
  place: placeOf(row),
  attempts: row.attempts,
});
