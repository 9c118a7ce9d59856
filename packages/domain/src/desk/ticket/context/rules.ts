import type { Counterpart } from '../../../contracts/contract/rules.ts';
import type { CheckKind, FaultClass } from '../rules.ts';

/** A copy of the group stored on the ticket, so that routing needs no lookup. */
export type GroupRef = {
  id: string;
  lead?: string /** The lead's manager: the second step of an escalation. */;
  manager?: string;
  members: string[];
};

/** Master data of the site and module when the ticket was opened, or moved by triage. */
export type TicketContext = {
  siteName: string;
  timeZone: string;
  installedVersion?: string;
  database?: string;
  modules: string[];
  lastChange?: { no: string; what: string; at: number };
  interfaces: { id: string; kind: string; owner: string; lastChange?: string }[];
  openTickets: string[];
  /** Migrations and upgrades running at the site, by number. */
  runningWork: string[];
  dataScope?: string;
  /** The module's vendor and customer contacts, from the contract. */
  counterpart?: Counterpart;
  /** Maintenance groups by fault class, with `default` as the fallback. */
  routing: { default?: GroupRef } & Partial<Record<FaultClass, GroupRef>>;
  /** Automated checks the module offers, by kind. */
  automatedChecks: { id: string; kind: CheckKind }[];
  /** Automated rollback steps the module offers, by name. */
  rollbackSteps: string[];
};

export const sourcedFields = ['site', 'module', 'impact', 'dataScope'] as const;
export type SourcedField = (typeof sourcedFields)[number];

/**
 * `stated`: a person or the calling program chose the value, or no other is possible. `inferred`: read from the text or
 * from the sender's record. `unknown`: the field holds a default.
 */
export const fieldSources = ['stated', 'inferred', 'unknown'] as const;
export type FieldSource = (typeof fieldSources)[number];
export type FieldSources = Partial<Record<SourcedField, FieldSource>>;

export const correctableFields = [
  'title',
  'description',
  'requester',
  'channel',
  ...sourcedFields,
  'urgency',
] as const;

export const maxDataScope = 500;

type Sourced = { sources?: FieldSources; needsTriage?: boolean; context: { dataScope?: string } };

/** `needsTriage` without `sources` occurs only while an older workflow is replayed. */
export const sourceOf = ({ sources, needsTriage, context }: Sourced, field: SourcedField): FieldSource => {
  if (field === 'dataScope') return sources?.dataScope ?? (context.dataScope ? 'stated' : 'unknown');
  return sources?.[field] ?? (needsTriage ? 'inferred' : 'stated');
};

export const placeFields = ['site', 'module'] as const;
export type PlaceField = (typeof placeFields)[number];

/** An unknown site or module in figures and filters. No id contains a question mark. */
export const unknownPlace = '?';

/** The site or module under which a ticket is counted. Returns `unknownPlace` if the field holds only a default. */
export const reportedPlace = <F extends PlaceField>(
  ticket: Record<NoInfer<F>, string> & { sources?: FieldSources },
  field: F,
): string => (ticket.sources?.[field] === 'unknown' ? unknownPlace : ticket[field]);

/** Undefined if the field holds only a default. */
export const knownSite = (ticket: { site: string; sources?: FieldSources }): string | undefined =>
  ticket.sources?.site === 'unknown' ? undefined : ticket.site;

/** A requester may set what nobody has stated, and change their own answer until staff correct it. */
export const isOpenToRequester = (
  ticket: Sourced & { answered?: SourcedField[] },
  field: SourcedField,
): boolean => sourceOf(ticket, field) !== 'stated' || (ticket.answered ?? []).includes(field);

/** The answers to "Who is affected?". The last two say that work has stopped. */
export const impactAnswers = [
  { impact: 'user' },
  { impact: 'department' },
  { impact: 'module', urgency: 'critical' },
  { impact: 'site', urgency: 'critical' },
] as const;

/** How the first message was judged. */
export const outageGuesses = ['outage', 'unsure', 'noOutage'] as const;
export const guessKinds = [...sourcedFields, ...outageGuesses] as const;
export type GuessKind = (typeof guessKinds)[number];
export const guessOutcomes = ['correctedByStaff', 'correctedByRequester', 'confirmed', 'unchecked'] as const;
export type GuessOutcome = (typeof guessOutcomes)[number];
export type Guesses = Partial<Record<GuessKind, GuessOutcome>>;

/** An upgrade that has ended is a `change`, because it has an entry in that register. */
export const siteChangeKinds = ['change', 'upgrade', 'migration', 'fix'] as const;
export type SiteChange = {
  kind: (typeof siteChangeKinds)[number];
  no: string;
  what: string;
  at: number;
  module?: string;
};
