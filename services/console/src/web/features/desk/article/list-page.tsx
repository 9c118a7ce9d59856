/** The knowledge base: search, filters and, for staff, the editorial views. */
import { Autocomplete, Group, Select, Stack, Tabs, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { IconBook, IconPlus, IconSearch } from '@tabler/icons-react';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useEntries } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { someOf, textIn } from '../../../parts/search.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { Highlighted } from '../../platform/search/index.ts';
import { ArticleList, Row } from './list.tsx';
import { Misses } from './misses.tsx';
import { languageNames } from './properties.ts';
import { articlesKey, type Filter, useArticles } from './queries.ts';
import { type View, views } from './views.ts';

const { useSearch, useNavigate } = getRouteApi('/knowledge');

const viewFilters: Record<View, Filter> = {
  'all': {},
  'draft': { state: 'draft' },
  'in-review': { state: 'in-review' },
  'due': { needsReview: 'true' },
  'withdrawn': { state: 'withdrawn' },
  'misses': {},
};

const Found = ({ q }: { q: string }) => {
  const t = useT();
  const { data, error } = useQuery({
    queryKey: [...articlesKey, 'search', q],
    queryFn: ({ signal }) => api.get('/v1/search', { query: { q, kind: 'article', limit: 30 }, signal }),
    placeholderData: keepPreviousData,
  });
  if (error) return <Failed error={error} />;
  if (!data) return <Loading />;
  if (data.items.length === 0)
    return (
      <Empty icon={IconSearch} title={t('article.noMatch')}>
        {t('article.noMatchHint')}
      </Empty>
    );
  return (
    <div>
      {data.items.map(({ no, title, snippet }) => (
        <Row key={no} no={no} title={title}>
          <Highlighted text={snippet} query={q} />
        </Row>
      ))}
    </div>
  );
};

type Values = { [K in 'q' | 'module' | 'role' | 'version' | 'language']?: string };

const Filters = ({
  values,
  set,
}: {
  values: Values;
  set: (name: keyof Values, value: string | null) => void;
}) => {
  const t = useT();
  const modules = useEntries('modules').map(({ id, name }) => ({ value: id, label: name }));
  const known = useArticles({}).data?.items.flatMap(({ roles }) => roles);
  const named = (label: string) => ({ 'placeholder': label, 'aria-label': label, 'w': 140 });
  const pick = (name: keyof Values) => ({
    value: values[name] ?? null,
    onChange: (value: string | null) => set(name, value),
    clearable: true,
  });
  return (
    <Group gap="xs">
      <TextInput
        {...named(t('article.search'))}
        type="search"
        w={320}
        maw="100%"
        maxLength={200}
        leftSection={<IconSearch size={16} aria-hidden />}
        value={values.q ?? ''}
        onChange={({ target }) => set('q', target.value)}
      />
      {values.q ? null : (
        <>
          <Select {...named(t('common.module'))} {...pick('module')} data={modules} />
          <TextInput
            {...named(t('common.version'))}
            maxLength={60}
            value={values.version ?? ''}
            onChange={({ target }) => set('version', target.value)}
          />
          <Autocomplete
            {...named(t('article.roles'))}
            maxLength={40}
            data={[...new Set(known)]}
            value={values.role ?? ''}
            onChange={(value) => set('role', value)}
          />
          <Select
            {...named(t('article.language'))}
            {...pick('language')}
            data={Object.entries(languageNames).map(([value, label]) => ({ value, label }))}
          />
        </>
      )}
    </Group>
  );
};

export const KnowledgePage = () => {
  const t = useT();
  const navigate = useNavigate();
  const writes = useMe().can('article.write');
  const { view: chosen = 'all', ...initial } = useSearch();
  const view = writes ? chosen : 'all';
  // The fields keep their own state, because a value that comes back late from the URL breaks Chinese input.
  const [values, setValues] = useState<Values>(initial);
  const [settled] = useDebouncedValue(values, 300);
  const set = (name: keyof Values, value: string | null): void => {
    setValues({ ...values, [name]: value ?? undefined });
    void navigate({ search: (old) => ({ ...old, [name]: value || undefined }), replace: true });
  };
  const { q, ...filters } = textIn({
    q: settled.q?.trim(),
    module: settled.module,
    role: settled.role?.trim(),
    version: settled.version?.trim(),
  });
  const [language] = someOf(['zh-CN', 'en'], settled.language);
  const filter: Filter = { ...viewFilters[view], ...filters, ...(language && { language }) };
  const empty =
    Object.keys(filter).length > 0 ? (
      <Empty icon={IconBook} title={t('article.noMatch')} />
    ) : (
      <Empty icon={IconBook} title={t('article.none')}>
        {t(writes ? 'article.noneHint' : 'article.noneForReaders')}
      </Empty>
    );
  const content =
    view === 'misses' ? (
      <Misses />
    ) : (
      <Stack gap="xs">
        <Filters values={values} set={set} />
        {q === undefined ? <ArticleList filter={filter} empty={empty} /> : <Found q={q} />}
      </Stack>
    );
  const add = (
    <ButtonLink to="/knowledge/new" leftSection={<IconPlus size={16} aria-hidden />}>
      {t('article.new')}
    </ButtonLink>
  );
  return (
    <Stack>
      <PageTitle title={t('page.knowledge')} actions={writes ? add : undefined} />
      {writes ? (
        <Tabs
          value={view}
          onChange={(value) =>
            void navigate({ search: (old) => ({ ...old, view: someOf(views, value)[0] ?? 'all' }) })
          }
        >
          <Tabs.List mb="md">
            {views.map((one) => (
              <Tabs.Tab key={one} value={one}>
                {t(`article.view.${one}`)}
              </Tabs.Tab>
            ))}
          </Tabs.List>
          <Tabs.Panel value={view}>{content}</Tabs.Panel>
        </Tabs>
      ) : (
        content
      )}
    </Stack>
  );
};
