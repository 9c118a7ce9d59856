/** Articles as rows that link to them. */
import { Group, Text } from '@mantine/core';
import { IconFileText, IconThumbUp } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { PagedList } from '../../../parts/paged-list.tsx';
import classes from './article.module.css';
import { Badges } from './badges.tsx';
import { type Filter, type Summary, useArticles } from './queries.ts';

type RowProps = { no: string; title: string; badges?: ReactNode; aside?: ReactNode; children: ReactNode };

export const Row = ({ no, title, badges, aside, children }: RowProps) => (
  <Link to="/knowledge/$no" params={{ no }} className={classes.row} data-row>
    <Group wrap="nowrap" gap="sm" align="flex-start">
      <IconFileText
        size={18}
        stroke={1.5}
        color="var(--mantine-color-dimmed)"
        style={{ flex: 'none', marginTop: 2 }}
        aria-hidden
      />
      <div style={{ flex: 1, minWidth: 0, overflowWrap: 'anywhere' }}>
        <Group gap="xs">
          <Text fw={550} translate="no">
            {title}
          </Text>
          {badges}
        </Group>
        <Text size="sm" c="dimmed" mt={2}>
          {no} · {children}
        </Text>
      </div>
      {aside}
    </Group>
  </Link>
);

const SummaryRow = ({ article }: { article: Summary }) => {
  const t = useT();
  const nameOf = useNameOf();
  const { modules, roles, versions, solved, updatedAt = article.publishedAt } = article;
  const about = [...modules.map((id) => nameOf('modules', id)), ...roles, versions].filter(Boolean);
  const votes = (
    <Group gap={4} c="dimmed" fz="sm" wrap="nowrap" title={t('article.solved')}>
      <IconThumbUp size={15} stroke={1.75} aria-hidden />
      {solved}
    </Group>
  );
  return (
    <Row
      no={article.no}
      title={article.title}
      badges={<Badges article={article} />}
      aside={solved > 0 ? votes : null}
    >
      {about.map((one) => `${one} · `).join('')}
      {updatedAt ? <Instant at={updatedAt} /> : null}
    </Row>
  );
};

export const ArticleList = ({ filter, empty }: { filter: Filter; empty: ReactNode }) => (
  <PagedList query={useArticles(filter)} empty={empty}>
    {(articles) => (
      <div>
        {articles.map((article) => (
          <SummaryRow key={article.no} article={article} />
        ))}
      </div>
    )}
  </PagedList>
);
