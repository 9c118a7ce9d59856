import type { SiteSurvey } from '@perennial/domain/site-survey/model';

export type SiteSurveyRow = Omit<SiteSurvey, 'items' | 'unknown'> & { _id: string; gzip: Buffer };
