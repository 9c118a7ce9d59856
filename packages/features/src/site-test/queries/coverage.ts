import type { Site } from '@perennial/domain/register/schema';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Coverage, noCoverage } from '@perennial/domain/site-data/coverage';
import { coverageFrom, listOf, mergeExclusions } from '@perennial/domain/site-survey/list';
import type { SiteList, SiteSurvey } from '@perennial/domain/site-survey/model';
import type { UpgradeParts } from '@perennial/domain/site-test/checks';
import { productOfSite } from '../../product/queries/of-site.ts';
import { upgradePartsOf } from '../../product/rules/upgrade.ts';
import type { Store } from '../../store.ts';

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
  const neighbours = surveyed.filter((one) => registered.has(one.site));
  const list = listOf(
    survey,
    { cover: declarations.data?.cover, exclude, holdsWriters: declarations.writers?.builtIn ?? false },
    { neighbours, peers },
  );
  return { list, coverage: coverageFrom(list, exclude) };
};

/** The site's latest survey under today's declarations. Returns undefined if it has none. */
export const currentList = async (
  store: Pick<Store, 'siteSurveys' | 'products' | 'registers'>,
  scope: Scope,
  site: Site,
): Promise<Listed | undefined> => {
  const survey = await store.siteSurveys.get(scope.tenant, site.id);
  if (!survey) return undefined;
  const file = (await productOfSite(store, scope, site))?.file;
  const cover = site.target?.kind === 'agent' ? survey.cover : (site.cover ?? {});
  return listFor(store, { ...survey, cover }, site, file ? upgradePartsOf(file) : {});
};

export const coverageOfSite = async (
  store: Pick<Store, 'siteSurveys' | 'products' | 'registers'>,
  scope: Scope,
  id: string,
): Promise<Coverage> => {
  const site = await store.registers.get(scope, 'sites', id);
  return (site && (await currentList(store, scope, site)))?.coverage ?? noCoverage;
};
