/** Drafts an upgrade plan from the product's last plan, or else from defaults. */

import type { Release, ReleaseRef } from '@perennial/domain/delivery/release/rules';
import type { KnownSite, UpgradeFacts } from '@perennial/domain/delivery/upgrade/check/facts';
import { hasInstructions } from '@perennial/domain/delivery/upgrade/manual/scripted';
import { isScriptless } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import type { SiteSelection, UpgradePlan, WavePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Rehearsal } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { divide, type RingedSite } from '@perennial/domain/delivery/upgrade/waves/rules';
import { yamlOf } from '@perennial/domain/input/yaml/edit';
import { inLocale, type Locale } from '@perennial/messages/translate';
import { upgradeSetupMessages } from '../messages.ts';

/** `written` lacks what the product file supplied, so a new plan gets the product's current commands. */
export type LastPlan = { no: string; plan: UpgradePlan; written: Record<string, unknown> };

/** The fields that describe the vendor's routine. The others belong to one release. */
const reusedFields = [
  'recipe',
  'checks',
  'regression',
  'invariants',
  'data',
  'exclude',
  'soakMs',
  'preflight',
  'safetyCopy',
  'writers',
  'phases',
  'stages',
  'noticeMs',
] satisfies (keyof UpgradePlan)[];

const runsScripts = ({ hasTarget, isWindows }: KnownSite): boolean => hasTarget && !isWindows;

/**
 * The newest of `plans` that was made for sites which are upgraded as these are: by scripts, or by people.
 * If there is none, the product file's commands come before a plan of the other kind.
 */
export const lastPlanFor = (
  chosen: readonly KnownSite[],
  plans: readonly LastPlan[],
  { sites }: Pick<UpgradeFacts, 'sites'>,
  hasCommands: boolean,
): LastPlan | undefined => {
  const isByHand = ({ plan }: LastPlan): boolean =>
    isScriptless(plan) ||
    (hasInstructions(plan) &&
      !sites.some((site) => runsScripts(site) && (plan.select.sites?.includes(site.id) ?? true)));
  const fitting = plans.find((one) => isByHand(one) !== chosen.some(runsScripts));
  return fitting ?? (hasCommands ? undefined : plans[0]);
};

export const planNameOf = ({ product, version }: ReleaseRef): string =>
  `${product}-${version}`
    .toLowerCase()
    .replaceAll(/[^a-z0-9._-]/g, '-')
    .replace(/^[._-]+/, '')
    .slice(0, 63);

/** One site first, and then the rest. */
export const defaultWaves = (siteCount: number, locale: Locale): WavePlan[] => {
  const u = upgradeSetupMessages(locale);
  const rest: WavePlan = { name: u('wave.rest'), take: { rest: true } };
  return siteCount > 1 ? [{ name: u('wave.first'), take: { count: 1 } }, rest] : [rest];
};

/** The last plan's waves, without those that are empty now, and with one more for sites that none of them takes. */
const wavesFor = (
  sites: readonly RingedSite[],
  last: UpgradePlan | undefined,
  locale: Locale,
): WavePlan[] => {
  // A plan for one site says nothing about how to divide several.
  if (!last || last.select.sites?.length === 1) return defaultWaves(sites.length, locale);
  const isChosen = (id: string): boolean => sites.some((site) => site.id === id);
  const waves: WavePlan[] = [
    ...last.waves.map((wave) =>
      'sites' in wave.take ? { ...wave, take: { sites: wave.take.sites.filter(isChosen) } } : wave,
    ),
    { name: upgradeSetupMessages(locale)('wave.new'), take: { rest: true } },
  ];
  const { empty } = divide(sites, waves);
  return waves.filter((_, i) => !empty.includes(i));
};

type Draft = {
  release: Release;
  sites: readonly RingedSite[];
  /** Written beside the sites, so that the next draft keeps them. */
  filters: SiteSelection;
  rehearsal: Rehearsal;
  last: LastPlan | undefined;
  locale: Locale;
  /** Of the texts that the change notice quotes. */
  noticeLocale: Locale;
};

/** Returns YAML. */
export const draftPlan = ({
  release,
  sites,
  filters,
  rehearsal,
  last,
  locale,
  noticeLocale,
}: Draft): string => {
  const { product, version, title } = release;
  const policy = last?.plan.risk === 'emergency' ? undefined : last?.plan.approvals?.plan;
  return yamlOf({
    version: 2,
    name: planNameOf(release),
    release: { product, version },
    risk: 'normal',
    reason: inLocale(title, noticeLocale),
    impact: upgradeSetupMessages(noticeLocale)('impact'),
    select: { ...filters, sites: sites.map(({ id }) => id) },
    rehearsal,
    waves: wavesFor(sites, last?.plan, locale),
    approvals: policy && { plan: policy },
    ...Object.fromEntries(reusedFields.map((field) => [field, last?.written[field]])),
  });
};
