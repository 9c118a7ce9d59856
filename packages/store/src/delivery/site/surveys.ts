/** Each site's latest survey. Scope-free: callers check access to the site. */
import type { Neighbour } from '@perennial/domain/delivery/site-survey/databases';
import type { SiteSurvey } from '@perennial/domain/delivery/site-survey/model';
import type { StoreContext } from '../../core/context.ts';
import { packJson, unpackJson } from '../../core/packed-json.ts';
import type { SiteSurveyRow } from './survey-port.ts';

/** Enough to tell the product's objects from a customer's, and cheap in a large fleet. */
const maxPeers = 5;

const withBuffers = { promoteBuffers: true };

const surveyIn = ({ gzip }: SiteSurveyRow): SiteSurvey => unpackJson(gzip);

export const siteSurveyRepository = ({ rows: { siteSurveys } }: StoreContext) => ({
  async put(survey: SiteSurvey): Promise<void> {
    const { items: _, unknown: __, ...searchable } = survey;
    const row = { ...searchable, gzip: packJson(survey) };
    await siteSurveys.replaceOne({ _id: `${survey.tenant}/${survey.site}` }, row, {
      upsert: true,
      ignoreUndefined: true,
    });
  },
  async get(tenant: string, site: string): Promise<SiteSurvey | undefined> {
    const row = await siteSurveys.findOne({ _id: `${tenant}/${site}` }, withBuffers);
    return row ? surveyIn(row) : undefined;
  },
  /** The sites whose database server is known. */
  located: (tenant: string): Promise<string[]> =>
    siteSurveys.distinct('site', { tenant, home: { $exists: true } }),
  /** The other sites on its database server. */
  async neighbours({ tenant, site, home }: SiteSurvey): Promise<Neighbour[]> {
    if (!home) return [];
    const filter = { tenant, 'home.server': home.server, 'site': { $ne: site } };
    return siteSurveys
      .find(filter)
      .project<Neighbour>({ site: 1, home: 1, claims: 1, staging: 1, cover: 1, release: 1 })
      .toArray();
  },
  /** A few staging sites and other customers' sites with its release. */
  async peers({ tenant, site, customer, release }: SiteSurvey): Promise<SiteSurvey[]> {
    if (!release) return [];
    const filter = {
      tenant,
      release,
      site: { $ne: site },
      $or: [{ staging: true }, { customer: { $ne: customer } }],
    };
    const found = await siteSurveys
      .find(filter, withBuffers)
      .sort({ staging: -1, at: -1 })
      .limit(maxPeers)
      .toArray();
    return found.map(surveyIn);
  },
});
