/** What the knowledge base offers beside a new ticket and an existing one. */

import { Anchor, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { IconBookUpload, IconCircleCheck, IconFileText } from '@tabler/icons-react';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { articlesKey } from './queries.ts';
import type { Insert } from './reader.tsx';

const Reader = lazy(async () => ({ default: (await import('./reader.tsx')).Reader }));

type Hit = { no: string; title: string; snippet: string };

const icon = {
  'size': 16,
  'stroke': 1.75,
  'color': 'var(--mantine-color-dimmed)',
  'style': { flex: 'none', marginTop: 3 },
  'aria-hidden': true,
};

const Item = ({ symbol, snippet, children }: { symbol: ReactNode; snippet: string; children: ReactNode }) => (
  <Group gap={8} wrap="nowrap" align="flex-start" translate="no">
    {symbol}
    <div style={{ minWidth: 0, overflowWrap: 'anywhere' }}>
      {children}
      <Text size="xs" c="dimmed" lineClamp={2}>
        {snippet}
      </Text>
    </div>
  </Group>
);

type Inserting = { onInsert?: Insert | undefined };

const Articles = ({ hits, ...props }: { hits: readonly Hit[]; ticket?: string } & Inserting) => {
  const [open, setOpen] = useState<Hit>();
  return (
    <>
      {hits.map((hit) => (
        <Item key={hit.no} symbol={<IconFileText {...icon} />} snippet={hit.snippet}>
          <Anchor component="button" type="button" size="sm" ta="left" mih={24} onClick={() => setOpen(hit)}>
            {hit.title}
          </Anchor>
        </Item>
      ))}
      <Suspense>{open ? <Reader {...open} {...props} onClose={() => setOpen(undefined)} /> : null}</Suspense>
    </>
  );
};

/** Articles for the text of a ticket that is being written. Shows nothing while there are none. */
export const SuggestedArticles = ({ text }: { text: string }) => {
  const t = useT();
  const [q] = useDebouncedValue(text.trim().slice(0, 120).toWellFormed(), 400);
  const isAsked = useMe().can('article.read') && q.length > 1;
  const { data } = useQuery({
    queryKey: [...articlesKey, 'suggested', q],
    queryFn: ({ signal }) => api.get('/v1/article-suggestions', { query: { q }, signal }),
    enabled: isAsked,
    placeholderData: keepPreviousData,
  });
  return (
    <div aria-live="polite">
      {isAsked && data?.items.length ? (
        <Paper bg="var(--surface)" p="md">
          <Stack gap="xs">
            <Title order={2} size="h5">
              {t('article.suggested')}
            </Title>
            <Articles hits={data.items} />
          </Stack>
        </Paper>
      ) : null}
    </div>
  );
};

/** Similar solved tickets and articles, and for a solved ticket the way to make an article of it. */
export const SimilarRecords = ({ no, solved, onInsert }: { no: string; solved: boolean } & Inserting) => {
  const t = useT();
  const { can } = useMe();
  const { data } = useQuery({
    queryKey: [...articlesKey, 'similar', no],
    queryFn: ({ signal }) => api.get('/v1/tickets/{no}/similar', { params: { no }, signal }),
  });
  const { articles = [], tickets = [] } = data ?? {};
  const converts = solved && can('article.write');
  if (articles.length + tickets.length === 0 && !converts) return null;
  return (
    <Stack gap="xs" component="section">
      <Title order={2} size="h5">
        {t('article.similar')}
      </Title>
      <Articles hits={articles} ticket={no} onInsert={onInsert} />
      {tickets.map((hit) => (
        <Item key={hit.no} symbol={<IconCircleCheck {...icon} />} snippet={hit.snippet}>
          <TextLink to="/tickets/$no" params={{ no: hit.no }} size="sm" display="block" mih={24}>
            {hit.no} {hit.title}
          </TextLink>
        </Item>
      ))}
      {converts ? (
        <ButtonLink
          to="/knowledge/new"
          search={{ ticket: no }}
          size="xs"
          variant="default"
          leftSection={<IconBookUpload size={16} stroke={1.75} aria-hidden />}
        >
          {t('article.fromTicket')}
        </ButtonLink>
      ) : null}
    </Stack>
  );
};
