import type { Site } from '@perennial/domain/customers/register/schema';
import type { ChangeRecord, ChangeState } from '@perennial/domain/delivery/change/rules';
import type { AffectedItem } from '@perennial/domain/delivery/distribution/rules';
import { compareVersions } from '@perennial/domain/delivery/release/versions';
import { startOfDay } from '@perennial/domain/time/china';
import { openItemsOf } from '../../training/rules/affected.ts';
import { type Regulation, type RegulationTrace, type SiteAdoption, warnDays } from '../rules.ts';

/** As the registers are now. */
export type RegulationFacts = {
  /** Of the customers concerned. */
  sites: readonly Pick<Site, 'id' | 'customer' | 'installed'>[];
  /** By their numbers. */
  changes: ReadonlyMap<string, ChangeState>;
  /** Upgrades whose signatures cover it, and changes that name it as their source where its own was abandoned. Newest first. */
  replacements?: readonly Pick<ChangeRecord, 'no' | 'sites' | 'state'>[];
  /** Persons with a valid record of the course. */
  readers: ReadonlySet<string>;
  affected?: AffectedItem[];
};

/** The first moment of the day in China, which has no daylight saving time. */
export const dueAt = ({ effectiveOn }: Pick<Regulation, 'effectiveOn'>): number => startOfDay(effectiveOn);

const adoptionOf = (
  { release, changes }: Regulation,
  { id: site, customer, installed = [] }: RegulationFacts['sites'][number],
  { changes: states, replacements = [] }: RegulationFacts,
): SiteAdoption => {
  const no = changes.find((one) => one.customer === customer)?.no ?? '';
  const replacement = replacements.find(({ sites, state }) => state !== 'withdrawn' && sites.includes(site));
  const change = replacement?.state ?? states.get(no) ?? 'missing';
  const has = installed.find(({ product }) => product === release?.product)?.version;
  // A site without the product has nothing to install.
  const isBehind = release !== undefined && has !== undefined && compareVersions(has, release.version) < 0;
  return {
    site,
    customer,
    ...(release === undefined || has === undefined ? {} : { release: isBehind ? 'missing' : 'installed' }),
    change,
    ...(replacement && replacement.no !== no && { replacement: replacement.no }),
    adopted: change === 'closed' && !isBehind,
  };
};

const clockOf = (regulation: Regulation, isDone: boolean, now: number): RegulationTrace['clock'] => {
  const due = dueAt(regulation);
  const until = regulation.completedAt ?? now;
  const state = until >= due ? 'breached' : isDone ? 'met' : 'running';
  return { dueAt: due, remainingMs: Math.max(0, due - until), state };
};

export const traceRegulation = (
  regulation: Regulation,
  facts: RegulationFacts,
  now: number,
): RegulationTrace => {
  const { sites, readers, affected = [] } = facts;
  const adoptions = sites.map((site) => adoptionOf(regulation, site, facts));
  const reading = regulation.reading.people.map((person) => ({ person, read: readers.has(person) }));
  const open =
    adoptions.filter(({ adopted }) => !adopted).length +
    regulation.documents.filter(({ done }) => !done).length +
    reading.filter(({ read }) => !read).length +
    openItemsOf(affected);
  const clock = clockOf(regulation, open === 0, now);
  return { sites: adoptions, documents: regulation.documents, reading, affected, open, clock };
};

/** Days before the deadline of which somebody has to be warned now; undefined where that was done. */
export const warningDue = (regulation: Regulation, now: number): number | undefined => {
  const left = (dueAt(regulation) - now) / 86_400_000;
  const reached = warnDays.findLast((days) => left <= days);
  const { warnedDays = Number.POSITIVE_INFINITY } = regulation;
  return reached !== undefined && reached < warnedDays ? reached : undefined;
};
