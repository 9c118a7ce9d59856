/** The command palette: finds pages, records by number, and open tickets by title. */
import { useT } from '../i18n/hooks.ts';
import '@mantine/spotlight/styles.css';
import {
  Spotlight,
  type SpotlightActionData,
  type SpotlightActionGroupData,
  spotlight,
} from '@mantine/spotlight';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { useMe } from '../api/me.ts';
import { queries } from '../api/reporting.ts';
import { menuFor } from './pages.ts';

/** The page for each format of record number. */
const numbered = [
  [/^T-\d+$/i, '/tickets/'],
  [/^M-\d+$/i, '/migrations/'],
  [/^[TMC]-\d+\.[a-z0-9-]+\.\d+$/i, '/approvals/'],
] as const;

const shownTickets = 8;

/** `asked` counts the requests to open the palette; each increment opens it. */
export const Palette = ({ asked }: { asked: number }) => {
  const t = useT();
  const me = useMe();
  const { can } = me;
  const navigate = useNavigate();
  const [query, setQuery] = useState('');
  // biome-ignore lint/correctness/useExhaustiveDependencies: the count is what asks
  useEffect(() => spotlight.open(), [asked]);
  const { data } = useQuery({
    ...queries.tickets.due.queryOptions({ limit: 500 }),
    enabled: can('ticket.read'),
  });
  const action = (id: string, label: string, to: string): SpotlightActionData => ({
    id,
    label,
    onClick: () => void navigate({ to }),
  });
  const typed = query.trim().toLowerCase();
  const pages = [
    ...menuFor(me).map(({ name, to }) => action(name, t(`page.${name}`), to)),
    ...(can('ticket.open') ? [action('new', t('page.newTicket'), '/tickets/new')] : []),
  ].filter(({ label = '' }) => label.toLowerCase().includes(typed));
  const [target] = numbered.flatMap(([pattern, path]) => (pattern.test(typed) ? [path] : []));
  const tickets = (data?.items ?? [])
    .filter(({ no, title }) => typed !== '' && `${no} ${title}`.toLowerCase().includes(typed))
    .slice(0, shownTickets)
    .map(({ no, title }) => action(no, `${no} · ${title}`, `/tickets/${no}`));
  // Only the first letter of a number is upper case.
  const no = query.trim().replace(/^[a-z]/, (letter) => letter.toUpperCase());
  const groups: SpotlightActionGroupData[] = [
    {
      group: t('palette.tickets'),
      actions:
        target && tickets.length === 0
          ? [action('no', t('palette.goTo', { no }), `${target}${no}`)]
          : tickets,
    },
    { group: t('palette.pages'), actions: pages },
  ];
  return (
    <Spotlight
      actions={groups.filter(({ actions }) => actions.length > 0)}
      query={query}
      onQueryChange={setQuery}
      filter={(_, actions) => actions}
      nothingFound={t('palette.empty')}
      searchProps={{ 'placeholder': t('palette.placeholder'), 'aria-label': t('palette.placeholder') }}
      shortcut={null}
      highlightQuery
    />
  );
};
