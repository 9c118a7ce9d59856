import type { SiteSurvey } from '@perennial/domain/delivery/site-survey/model';

export type SiteSurveyRow = Omit<SiteSurvey, 'items' | 'unknown'> & { _id: string; gzip: Buffer };
