/** The command palette: finds pages, customers, people and records, and searches tickets and articles. */
import '@mantine/spotlight/styles.css';
import { Loader } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { createSpotlight, Spotlight } from '@mantine/spotlight';
import {
  IconArrowRight,
  IconHelp,
  IconListSearch,
  IconPlus,
  IconSearch,
  type TablerIcon,
} from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useEffect, useRef, useState } from 'react';
import { api } from '../api/client.ts';
import { useMe } from '../api/me.ts';
import { EntryHit, Hit } from '../features/platform/search/hit.tsx';
import { pathOfHit, searchQuery } from '../features/platform/search/query.ts';
import classes from '../features/platform/search/search.module.css';
import { useLocale, useT } from '../i18n/hooks.ts';
import { maxTextLength } from '../parts/search.ts';
import { errorText } from '../parts/state.tsx';
import { pagesFor } from './pages.ts';
import { subpagesFor } from './subpages.ts';

/** These open before the search has answered. */
const numbered = [
  [/^T-\d+$/i, '/tickets/'],
  [/^K-\d+$/i, '/knowledge/'],
] as const;

const [store, spotlight] = createSpotlight();

const shownHits = 6;
const typingPauseMs = 150;

const Command = ({ icon: Icon, label, run }: { icon: TablerIcon; label: string; run: () => void }) => (
  <Spotlight.Action className={classes.action} onClick={run}>
    <Icon size={18} stroke={1.75} className={classes.icon} aria-hidden />
    {label}
  </Spotlight.Action>
);

/** `asked` counts the requests to open the palette; each increment opens it. */
export const Palette = ({ asked }: { asked: number }) => {
  const t = useT();
  const locale = useLocale();
  const me = useMe();
  const navigate = useNavigate();
  const [query, setQuery] = useState('');
  // biome-ignore lint/correctness/useExhaustiveDependencies: each increment must open it again
  useEffect(() => spotlight.open(), [asked]);
  const typed = query.trim();
  const q = me.can('ticket.read') ? typed : '';
  const [searched] = useDebouncedValue(q, typingPauseMs);
  const { data, error, isFetching } = useQuery(searchQuery({ q: searched, limit: shownHits }));
  const found = useQuery({
    queryKey: ['lookup', searched],
    queryFn: ({ signal }) => api.get('/v1/lookup', { query: { q: searched, limit: shownHits }, signal }),
    enabled: searched !== '',
    staleTime: 0,
  });
  const entries = searched === q ? (found.data?.items ?? []) : [];
  const failure = error ?? found.error;
  const isCurrent = searched === q && !isFetching && !found.isFetching;
  const go = (to: string) => (): void => void navigate({ href: to });

  // Only the first letter of a number is upper case.
  const no = typed.normalize('NFKC').replace(/^[a-z]/, (letter) => letter.toUpperCase());
  const target = numbered.find(([pattern]) => pattern.test(no))?.[1];
  const hits = q === '' || searched === '' ? [] : (data?.items ?? []);
  // A number that was not found may still be an old number of an imported ticket, which is then the first result.
  const opensNumber = target !== undefined && (!isCurrent || hits.length === 0);
  const pages = [
    ...pagesFor(me).map(({ name, to, icon }) => ({ label: t(`page.${name}`), to, icon })),
    ...(typed ? subpagesFor(me, t, locale) : []),
    ...(me.can('ticket.open') ? [{ label: t('page.newTicket'), to: '/tickets/new', icon: IconPlus }] : []),
    { label: t('page.manual'), to: '/manual', icon: IconHelp },
  ].filter(({ label }) => label.toLowerCase().includes(typed.toLowerCase()));

  // Spotlight selects the first action when the query changes, but the results arrive later. Until then, Enter must not
  // open a result of the previous query, so the last action, which shows all results, is selected.
  const list = useRef<HTMLDivElement>(null);
  const selectsLast = !isCurrent && !opensNumber && pages.length === 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the actions change with the query and the results
  useEffect(() => {
    const timer = setTimeout(() => {
      const actions = [...(list.current?.querySelectorAll('[data-action]') ?? [])];
      const selected = selectsLast ? actions.length - 1 : 0;
      for (const [i, action] of actions.entries()) action.toggleAttribute('data-selected', i === selected);
      store.updateState((state) => ({ ...state, selected }));
    });
    return () => clearTimeout(timer);
  }, [query, data, found.data, selectsLast, opensNumber]);

  return (
    <Spotlight.Root
      store={store}
      overlayProps={{ backgroundOpacity: 0.35 }}
      query={query}
      onQueryChange={setQuery}
      shortcut={null}
      size={680}
      scrollable={false}
    >
      <Spotlight.Search
        placeholder={t('search.palette')}
        aria-label={t('search.palette')}
        maxLength={maxTextLength}
        leftSection={<IconSearch size={18} stroke={1.75} aria-hidden />}
        rightSection={isCurrent ? null : <Loader size={16} aria-hidden />}
      />
      <Spotlight.ActionsList ref={list} mah="70vh">
        {opensNumber ? (
          <Command icon={IconArrowRight} label={t('palette.goTo', { no })} run={go(`${target}${no}`)} />
        ) : null}
        {pages.length === 0 ? null : (
          <Spotlight.ActionsGroup label={t('palette.pages')}>
            {pages.map(({ label, to, icon }) => (
              <Command key={label} icon={icon} label={label} run={go(to)} />
            ))}
          </Spotlight.ActionsGroup>
        )}
        {entries.length === 0 ? null : (
          <Spotlight.ActionsGroup label={t('palette.records')}>
            {entries.map((entry) => (
              <Spotlight.Action
                key={`${entry.kind}/${entry.no}`}
                className={classes.action}
                onClick={go(entry.link)}
              >
                <EntryHit entry={entry} query={searched} />
              </Spotlight.Action>
            ))}
          </Spotlight.ActionsGroup>
        )}
        {hits.length === 0 ? null : (
          <Spotlight.ActionsGroup label={t('search.results')}>
            {hits.map((hit) => (
              <Spotlight.Action key={pathOfHit(hit)} className={classes.action} onClick={go(pathOfHit(hit))}>
                <Hit hit={hit} query={searched} />
              </Spotlight.Action>
            ))}
          </Spotlight.ActionsGroup>
        )}
        {isCurrent && hits.length + pages.length + entries.length === 0 && !opensNumber ? (
          <Spotlight.Empty role="status">
            {failure ? errorText(failure, t) : t('search.empty')}
          </Spotlight.Empty>
        ) : null}
        {q === '' ? null : (
          <Command
            icon={IconListSearch}
            label={t('search.showAll')}
            run={() => void navigate({ to: '/search', search: { q } })}
          />
        )}
      </Spotlight.ActionsList>
    </Spotlight.Root>
  );
};
