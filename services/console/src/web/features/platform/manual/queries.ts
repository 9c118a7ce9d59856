import { ApiError } from '@perennial/client/client';
import type { Locale } from '@perennial/messages/translate';
import { queryOptions } from '@tanstack/react-query';
import { allPages, fileOf, fileUrls } from './files.ts';
import { sectionsOf } from './sections.ts';

const readPage = async (file: string): Promise<string> => {
  const url = fileUrls.get(file);
  if (url === undefined) throw new ApiError(404, undefined);
  const response = await fetch(url);
  if (!response.ok) throw new ApiError(response.status, undefined);
  return (await response.text()).replace(/^<!--.*-->$/gm, '').trim();
};

export const pageQuery = (file: string) =>
  queryOptions({ queryKey: ['manual', file], queryFn: () => readPage(file), staleTime: 'static' });

/** Downloads every page of one language, so it is used only once the reader searches. */
export const sectionsQuery = (locale: Locale) =>
  queryOptions({
    queryKey: ['manual-sections', locale],
    queryFn: async () => {
      const pages = allPages.map(async (page) => sectionsOf(page, await readPage(fileOf(page, locale))));
      return (await Promise.all(pages)).flat();
    },
    staleTime: 'static',
  });
