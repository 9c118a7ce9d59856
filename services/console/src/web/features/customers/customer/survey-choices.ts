/** What a person may decide about an item of a site's survey, as a change to the site. */
import type { SiteSurvey } from '@perennial/client/client';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { Json } from '../../../parts/form/bind.ts';

export type SurveyItem = SiteSurvey['items'][number];
export type Choice = 'cover' | 'exclude' | 'reset';

type Lists = Partial<Record<SurveyItem['kind'], string[]>>;

export const choicesFor = ({ cover, exclude, target }: Site, { kind, name, state }: SurveyItem): Choice[] => {
  if ([cover, exclude].some((lists: Lists = {}) => lists[kind]?.includes(name))) return ['reset'];
  if (kind === 'accounts' || kind === 'jobs')
    return state === 'covered' || state === 'uncovered' ? ['exclude'] : [];
  if (state !== 'uncovered') return [];
  return target?.kind === 'agent' ? ['exclude'] : ['cover', 'exclude'];
};

export const patchFor = (site: Site, { kind, name }: SurveyItem, choice: Choice): Json => {
  const edited = (field: 'cover' | 'exclude'): Lists | null => {
    const lists: Lists = site[field] ?? {};
    const names = [...(lists[kind] ?? []).filter((one) => one !== name), ...(choice === field ? [name] : [])];
    const entries = Object.entries({ ...lists, [kind]: names }).filter(([, all]) => all.length > 0);
    return entries.length > 0 ? Object.fromEntries(entries) : null;
  };
  return { cover: edited('cover'), exclude: edited('exclude') };
};
