/** Finds the incidents that call for a problem, and judges whether a problem's incidents have stopped. */

import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import { type EffectCheck, type Incident, type Problem, problemLimits, recurring } from '../rules.ts';

/** Incidents with the same key are taken for the same fault. Undefined while its class, site or module is unknown. */
const faultKey = ({ site, module, class: of, fingerprint }: Incident): string | undefined => {
  if (fingerprint) return `${site}/alert/${fingerprint}`;
  return site === unknownPlace || module === unknownPlace ? undefined : of && `${site}/${module}/${of}`;
};

/** Tickets that nobody has classified are the same fault if they have the same title. */
const titleKey = ({ customer, site, module, title }: Incident): string => {
  const words = title
    .normalize('NFKC')
    .toLowerCase()
    .replace(/^((re|fwd?|回复|答复|转发) ?: ?)+/, '');
  return `${customer}/${site}/${module}/${words.replace(/[^\p{L}\p{N}]/gu, '')}`;
};

export type Proposal = Pick<Problem, 'origin' | 'key'> & {
  incidents: Incident[];
  /** A problem that is about this fault already. */
  joins?: string;
};

/** A statement was checked against the customers that the problem has, so only a person adds another. */
const mayJoin = ({ incidents, excluded, statement }: Problem, group: readonly Incident[]): Incident[] =>
  group
    .filter(({ no }) => !excluded.includes(no))
    .filter(({ customer }) => !statement || incidents.some((one) => one.customer === customer))
    .slice(0, problemLimits.incidents - incidents.length);

/** `recent` are the incidents of the last `recurring.days` days, oldest first; `known` every problem that may have one. */
export const proposalsOf = (recent: readonly Incident[], known: readonly Problem[]): Proposal[] => {
  const linked = new Set(known.flatMap(({ incidents }) => incidents.map(({ no }) => no)));
  const free = recent.filter(({ no }) => !linked.has(no));
  const active = known.filter(({ state }) => state === 'proposed' || state === 'investigating');
  const proposals: Proposal[] = [];
  const taken = new Set<Incident>();
  const propose = (
    origin: Proposal['origin'],
    group: Incident[],
    isAbout: (one: Incident) => boolean,
    min: number,
  ) => {
    const joined = active.find(({ incidents }) => incidents.some(isAbout));
    const joining = joined ? mayJoin(joined, group) : [];
    const rest = group.filter((one) => !joining.includes(one));
    if (joined && joining.length > 0)
      proposals.push({ origin, key: joined.key, incidents: joining, joins: joined.no });
    if (rest.length >= min) proposals.push({ origin, key: `${origin}/${rest[0]?.no}`, incidents: rest });
    for (const one of rest.length >= min ? group : joining) taken.add(one);
  };
  for (const [key, group] of Map.groupBy(free, faultKey))
    if (key) propose('recurring', group, (one) => faultKey(one) === key, recurring.count);
  const unclassified = free.filter((one) => !faultKey(one));
  for (const [key, group] of Map.groupBy(unclassified, titleKey))
    propose('recurring', group, (one) => titleKey(one) === key, recurring.count);
  // The P1 tickets of one major incident have one cause.
  const critical = free.filter((one) => one.level === 'P1' && !one.isAnswered && !taken.has(one));
  for (const [key, group] of Map.groupBy(critical, (one) => one.majorIncident ?? one.no))
    propose('p1', group, (one) => one.majorIncident === key, 1);
  return proposals;
};

/** The incidents since it was resolved that are its fault again. `linked` are its own, as their tickets are now. */
export const recurrencesOf = (
  { excluded, observation }: Problem,
  linked: readonly Incident[],
  since: readonly Incident[],
): Incident[] => {
  const keys = new Set(linked.flatMap((one) => faultKey(one) ?? []));
  const titles = new Set(linked.map(titleKey));
  return since.filter(
    (one) =>
      one.openedAt >= (observation?.from ?? Infinity) &&
      !excluded.includes(one.no) &&
      (keys.has(faultKey(one) ?? '') ||
        (!faultKey(one) && titles.has(titleKey(one))) ||
        linked.some(({ no }) => no === one.no)),
  );
};

/** What shows that a recurrence would have been noticed at every site concerned. */
export type Exposure = { underContract: boolean; active: boolean };

const mayEqual = (a: string, b: string): boolean => a === b || a === unknownPlace || b === unknownPlace;

/** Why the absence of recurrences proves nothing, if it does not. */
export const doubtOf = (
  { excluded }: Problem,
  linked: readonly Incident[],
  since: readonly Incident[],
  { underContract, active }: Exposure,
): EffectCheck['reason'] => {
  if (!underContract) return 'noContract';
  const mayBeTheSame = (one: Incident): boolean =>
    !one.isAnswered &&
    !excluded.includes(one.no) &&
    linked.some(
      (own) =>
        own.customer === one.customer &&
        mayEqual(own.site, one.site) &&
        mayEqual(own.module, one.module) &&
        !(faultKey(own) && faultKey(one)),
    );
  if (since.some(mayBeTheSame)) return 'unclassified';
  return active ? undefined : 'noActivity';
};
