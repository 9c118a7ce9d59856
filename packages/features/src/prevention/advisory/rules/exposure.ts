/** Vulnerabilities, and the patch deadlines of the sites that they affect. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { SecuritySettings } from '../../security-review/model.ts';
import type { Advisory, Exposure, Warned } from '../records.ts';
import type { Verdict } from './match.ts';
import type { OsvAdvisory } from './osv.ts';
import { defaultPatchDays, type Severity, worstSeverity } from './severity.ts';

/** The advisories that are aliases of each other, as one. */
export type Vulnerability = Omit<OsvAdvisory, 'withdrawnAt'> & {
  withdrawn: boolean;
  warned?: Warned | undefined;
};

/** It has the id of the advisory that was imported first, and is withdrawn only if all of them are. */
export const vulnerabilitiesOf = (advisories: readonly Advisory[]): Vulnerability[] => {
  const parents = new Map<string, string>();
  const rootOf = (id: string): string => {
    let root = id;
    for (let up = parents.get(root); up !== undefined; up = parents.get(root)) root = up;
    return root;
  };
  for (const { id, aliases } of advisories)
    for (const alias of aliases) if (rootOf(alias) !== rootOf(id)) parents.set(rootOf(alias), rootOf(id));
  const groups = Map.groupBy(
    advisories.toSorted((a, b) => a.openedAt - b.openedAt),
    ({ id }) => rootOf(id),
  );
  return [...groups.values()].map((group) => {
    const id = group[0]?.id ?? '';
    const active = group.filter(({ withdrawnAt }) => withdrawnAt === undefined);
    const shown = active.length > 0 ? active : group;
    return {
      id,
      aliases: [...new Set(group.flatMap((one) => [one.id, ...one.aliases]))].filter((alias) => alias !== id),
      summary: shown.find(({ summary }) => summary !== '')?.summary ?? '',
      severity: worstSeverity(shown.map(({ severity }) => severity)),
      modifiedAt: Math.max(...group.map(({ modifiedAt }) => modifiedAt)),
      affected: shown.flatMap(({ affected }) => affected),
      withdrawn: active.length === 0,
      warned: group[0]?.warned,
    };
  });
};

export const isNamed = ({ id, aliases }: Pick<Vulnerability, 'id' | 'aliases'>, name: string): boolean =>
  id === name || aliases.includes(name);

/** An advisory for the vendor's own product, which it may correct and withdraw. */
export const isOwn = ({ affected }: Vulnerability): boolean =>
  affected.length > 0 && affected.every((one) => one.package?.ecosystem === 'vendor');

/** The fields of the console's form, if they can hold the whole advisory. */
export const formOf = (vulnerability: Vulnerability) => {
  const [first, ...others] = vulnerability.affected;
  if (!first?.package || !isOwn(vulnerability)) return undefined;
  const [range, ...rest] = first.ranges;
  const [start, end, ...more] = range?.events ?? [];
  const extras = [others, rest, more, first.versions, vulnerability.aliases].flat();
  if (!start?.introduced || (end && !end.fixed) || extras.length > 0) return undefined;
  return {
    product: first.package.name,
    introduced: start.introduced === '0' ? undefined : start.introduced,
    fixed: end?.fixed,
  };
};

const patchMs = (severity: Severity, days: SecuritySettings['patchDays']): number => {
  const rated = severity === 'unrated' ? 'high' : severity;
  return (days?.[rated] ?? defaultPatchDays[rated]) * dayMs;
};

type SiteFindings = {
  releases: string[];
  patchDays: SecuritySettings['patchDays'];
  verdicts: readonly (readonly [Vulnerability, Verdict])[];
};

/** An unknown verdict neither opens nor closes an exposure. A deadline moves later only if the vendor corrects its own severity. */
export const nextExposures = (
  old: readonly Exposure[],
  { releases, patchDays, verdicts }: SiteFindings,
  now: number,
): Exposure[] => {
  const next = [...old];
  for (const [vulnerability, verdict] of verdicts) {
    const open = old.filter((one) => one.closedAt === undefined && isNamed(vulnerability, one.advisory));
    const allowedMs = patchMs(vulnerability.severity, patchDays);
    const own = isOwn(vulnerability) && { severity: vulnerability.severity };
    if (verdict === 'affected' && open.length === 0)
      next.push({ advisory: vulnerability.id, since: now, dueAt: now + allowedMs, releases, ...own });
    for (const one of verdict === 'unknown' ? [] : open) {
      const closure = vulnerability.withdrawn
        ? 'withdrawn'
        : one.releases.join() === releases.join()
          ? 'revised'
          : 'upgraded';
      const isCorrected = own && own.severity !== (one.severity ?? own.severity);
      next[old.indexOf(one)] =
        verdict === 'affected'
          ? {
              ...one,
              ...own,
              releases,
              dueAt: Math.min(isCorrected ? Infinity : one.dueAt, one.since + allowedMs),
            }
          : { ...one, closedAt: now, closure };
    }
  }
  return next;
};
