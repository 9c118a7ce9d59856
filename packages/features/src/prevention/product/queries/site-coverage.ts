import type { Site } from '@perennial/domain/customers/register/schema';
import { type Coverage, noCoverage } from '@perennial/domain/delivery/site-data/coverage';
import { claimsOf, type Neighbour } from '@perennial/domain/delivery/site-survey/databases';
import { coverageFrom, listOf, mergeExclusions } from '@perennial/domain/delivery/site-survey/list';
import type { SiteList, SiteSurvey } from '@perennial/domain/delivery/site-survey/model';
import type { UpgradeParts } from '@perennial/domain/delivery/site-test/checks';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { productOfSite } from '../../../prevention/product/queries/of-site.ts';
import { upgradePartsOf } from '../../../prevention/product/rules/upgrade.ts';
import type { Store } from '../../../store.ts';

/** Of a plan, or of a product file. */
export type Declarations = Pick<UpgradeParts, 'data' | 'exclude' | 'writers'>;

export type Listed = { list: SiteList; coverage: Coverage };

export const listFor = async (
  { siteSurveys, registers }: Pick<Store, 'siteSurveys' | 'registers'>,
  survey: SiteSurvey,
  site: Site,
  declarations: Declarations,
): Promise<Listed> => {
  const exclude = mergeExclusions(declarations.exclude, site.exclude);
  const [surveyed, peers] = await Promise.all([siteSurveys.neighbours(survey), siteSurveys.peers(survey)]);
  // A site that was removed from the register no longer claims its databases.
  const scope = { tenant: survey.tenant, actor: systemActor, requestId: `site-survey/${site.id}` };
  const registered = await registers.getMany(
    scope,
    'sites',
    surveyed.map((one) => one.site),
  );
  // A neighbour with the same product may have been surveyed under other patterns.
  const productOf = ({ release }: Neighbour): string | undefined => release?.split('@')[0];
  const neighbours = surveyed
    .filter((one) => registered.has(one.site))
    .map((one) =>
      one.release && productOf(one) === productOf(survey)
        ? { ...one, claims: claimsOf({ cover: { databases: one.claims }, ...one }, declarations.data?.cover) }
        : one,
    );
  const list = listOf(
    survey,
    {
      cover: declarations.data?.cover,
      exclude,
      holdsWriters: declarations.writers?.builtIn ?? false,
      commands: declarations.writers?.commands?.map(({ id }) => id),
    },
    { neighbours, peers },
  );
  return { list, coverage: coverageFrom(list, exclude) };
};

/** The site's latest survey under today's product file, or under a plan's declarations. Returns undefined if it has none. */
export const currentList = async (
  store: Pick<Store, 'siteSurveys' | 'products' | 'registers'>,
  scope: Scope,
  site: Site,
  ofPlan?: Declarations,
): Promise<Listed | undefined> => {
  const survey = await store.siteSurveys.get(scope.tenant, site.id);
  if (!survey) return undefined;
  const file = (await productOfSite(store, scope, site))?.file;
  const cover = site.target?.kind === 'agent' ? survey.cover : (site.cover ?? {});
  return listFor(store, { ...survey, cover }, site, ofPlan ?? (file ? upgradePartsOf(file) : {}));
};

export const coverageOfSite = async (
  store: Pick<Store, 'siteSurveys' | 'products' | 'registers'>,
  scope: Scope,
  id: string,
): Promise<Coverage> => {
  const site = await store.registers.get(scope, 'sites', id);
  return (site && (await currentList(store, scope, site)))?.coverage ?? noCoverage;
};
