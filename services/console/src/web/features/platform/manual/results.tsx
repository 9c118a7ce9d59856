import { Highlight } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { sectionsQuery } from './queries.ts';
import { searchSections } from './sections.ts';

export const Results = ({ query }: { query: string }) => {
  const t = useT();
  const { data, error, refetch } = useQuery(sectionsQuery(useLocale()));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const found = searchSections(data, query);
  return (
    <>
      <PageTitle title={t('manual.search')} />
      {found.length === 0 ? <Empty title={t('manual.noResults')} /> : null}
      {found.map(({ page, title, heading, anchor, text }) => (
        <div key={`${page} ${anchor} ${text}`} translate="no">
          <TextLink to="/manual/$" params={{ _splat: page }} hash={anchor} fw={500} data-row>
            {title === heading ? title : `${title} › ${heading}`}
          </TextLink>
          <Highlight highlight={query.split(/\s+/)} size="sm" c="dimmed" lineClamp={2}>
            {text}
          </Highlight>
        </div>
      ))}
    </>
  );
};
