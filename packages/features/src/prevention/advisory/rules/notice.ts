/** What a site's customer has not heard yet about an advisory. */
import type { Exposure } from '../records.ts';
import type { Vulnerability } from './exposure.ts';
import type { Match, Verdict } from './match.ts';

export const notices = ['warning', 'retraction'] as const;

export const fixesOf = (matches: readonly Match[]): string =>
  [...new Set(matches.flatMap(({ verdict, fixedIn }) => (verdict === 'affected' && fixedIn) || []))]
    .sort()
    .join();

/** A warning is repeated only if it named another fixed version. A site that was upgraded needs no retraction. */
export const noticeDue = (
  { warned, withdrawn }: Vulnerability,
  site: string,
  { verdict, matches, closure }: { verdict: Verdict; matches: readonly Match[] } & Pick<Exposure, 'closure'>,
): (typeof notices)[number] | undefined => {
  const known = warned?.find((one) => one.site === site);
  if (verdict === 'affected') return known?.fixes === fixesOf(matches) ? undefined : 'warning';
  return known && (withdrawn || (verdict === 'unaffected' && closure !== 'upgraded'))
    ? 'retraction'
    : undefined;
};
