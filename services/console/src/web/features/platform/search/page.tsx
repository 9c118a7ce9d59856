import { Alert, Button, Group, SegmentedControl, Stack, Text, TextInput } from '@mantine/core';
import { IconSearch, IconSearchOff } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { useT } from '../../../i18n/hooks.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { maxTextLength } from '../../../parts/search.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { Hit } from './hit.tsx';
import { pathOfHit, searchQuery } from './query.ts';
import classes from './search.module.css';
import { type ResultsSearch, resultsSearch } from './search.ts';

const route = getRouteApi('/search');
const shown = 50;

const Results = ({ q = '', kind }: ResultsSearch) => {
  const t = useT();
  const { data, error, refetch } = useQuery(searchQuery({ q: q.trim(), kind, limit: shown }));
  if (q.trim() === '')
    return (
      <Empty title={t('search.start')} icon={IconSearch}>
        {t('search.startHint')}
      </Empty>
    );
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const count = data.items.length;
  return (
    <Stack gap="xs">
      {data.indexing ? <Alert role="note">{t('search.indexing')}</Alert> : null}
      <div role="status">
        {count === 0 ? (
          <Empty title={t('search.empty')} icon={IconSearchOff}>
            {t('search.emptyHint')}
          </Empty>
        ) : (
          <Text size="sm" c="dimmed">
            {t(count < shown ? 'search.count' : 'search.best', { count })}
          </Text>
        )}
      </div>
      <ol className={classes.results}>
        {data.items.map((hit) => (
          <li key={pathOfHit(hit)}>
            <Link to={pathOfHit(hit)} className={classes.result} data-row>
              <Hit hit={hit} query={q} />
            </Link>
          </li>
        ))}
      </ol>
    </Stack>
  );
};

export const SearchPage = () => {
  const t = useT();
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const [typed, setTyped] = useState(search.q ?? '');
  useEffect(() => setTyped(search.q ?? ''), [search.q]);
  const show = (kind: string | undefined): void =>
    void navigate({ search: resultsSearch({ q: typed.trim(), kind }) });
  return (
    <Stack maw={860}>
      <PageTitle title={t('search.title')} />
      <search>
        <form
          onSubmit={(event) => {
            event.preventDefault();
            show(search.kind);
          }}
        >
          <Group gap="xs">
            <TextInput
              type="search"
              flex="1 1 220px"
              value={typed}
              onChange={(event) => setTyped(event.currentTarget.value)}
              maxLength={maxTextLength}
              aria-label={t('search.label')}
              placeholder={t('search.label')}
              leftSection={<IconSearch size={16} stroke={1.75} aria-hidden />}
            />
            <Button type="submit">{t('search.title')}</Button>
            <SegmentedControl
              aria-label={t('search.kinds')}
              value={search.kind ?? 'all'}
              onChange={show}
              data={(['all', 'ticket', 'article'] as const).map((value) => ({
                value,
                label: t(`search.only.${value}`),
              }))}
            />
          </Group>
        </form>
      </search>
      <Results {...search} />
    </Stack>
  );
};
