import type { Neighbour } from '@perennial/domain/site-survey/databases';
import type { SiteSurvey } from '@perennial/domain/site-survey/model';

export type SiteSurveyRow = Omit<SiteSurvey, 'items' | 'unknown'> & { _id: string; gzip: Buffer };

export interface SiteSurveyRepository {
  put(survey: SiteSurvey): Promise<void>;
  get(tenant: string, site: string): Promise<SiteSurvey | undefined>;
  /** The sites whose database server is known. */
  located(tenant: string): Promise<string[]>;
  /** The other sites on its database server. */
  neighbours(survey: SiteSurvey): Promise<Neighbour[]>;
  /** A few staging sites and other customers' sites with its release. */
  peers(survey: SiteSurvey): Promise<SiteSurvey[]>;
}
