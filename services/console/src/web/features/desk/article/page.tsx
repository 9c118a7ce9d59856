/** An article. Staff also get its unpublished revision, its history and its review. */
import { Alert, Divider, Paper, Stack, Tabs, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Actions, ConfirmButton } from './actions.tsx';
import classes from './article.module.css';
import { Badges } from './badges.tsx';
import { Findings } from './findings.tsx';
import { Diff, History, RevisionLine } from './history.tsx';
import { Markdown } from './markdown.tsx';
import { useProperties } from './properties.ts';
import { type Article, articleQuery, type Editorial } from './queries.ts';
import { SolvedButton } from './solved-button.tsx';

const { useParams, useSearch, useNavigate } = getRouteApi('/knowledge/$no');

const Reading = ({ article: { no, body, language, state } }: { article: Article }) => (
  <Stack align="flex-start">
    <Markdown text={body} lang={language} images={`/v1/articles/${no}/images`} />
    {state === 'published' ? (
      <>
        <Divider w="100%" />
        <SolvedButton no={no} />
      </>
    ) : null}
  </Stack>
);

const Notices = ({
  article: { no, needsReview, releases = [], reviewOn = '' },
  editorial,
}: {
  article: Article;
  editorial: Editorial;
}) => {
  const t = useT();
  const { can } = useMe();
  const { state, reviewed } = editorial.latest;
  return (
    <>
      {needsReview ? (
        <Alert
          color="orange"
          role="status"
          title={
            releases.length > 0
              ? t('article.flagged', { releases: releases.join(', ') })
              : t('article.due', { date: reviewOn })
          }
        >
          {can('article.write') ? <ConfirmButton no={no} editorial={editorial} /> : null}
        </Alert>
      ) : null}
      {state === 'draft' && reviewed ? (
        <Alert color="orange" role="status" title={t('article.returned')}>
          <span translate="no">{reviewed.note}</span>
        </Alert>
      ) : null}
      {state === 'in-review' ? (
        <Alert color="blue" role="status">
          {t('article.awaitingReview')}
        </Alert>
      ) : null}
    </>
  );
};

const StaffTabs = ({
  article,
  editorial: { latest, published },
}: {
  article: Article;
  editorial: Editorial;
}) => {
  const t = useT();
  const navigate = useNavigate();
  const { no, pending } = article;
  const tabs =
    pending && published ? (['pending', 'text', 'history'] as const) : (['text', 'history'] as const);
  const { tab } = useSearch();
  const shown =
    tabs.find((one) => one === tab) ??
    (tabs[0] === 'pending' && pending === 'in-review' ? 'pending' : 'text');
  return (
    <Tabs
      value={shown}
      keepMounted={false}
      onChange={(chosen) => void navigate({ search: { tab: chosen ?? 'text' }, replace: true })}
    >
      <Tabs.List mb="lg">
        {tabs.map((one) => (
          <Tabs.Tab key={one} value={one}>
            {t(`article.tab.${one}`)}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      <Tabs.Panel value="text">
        <Reading article={article} />
      </Tabs.Panel>
      <Tabs.Panel value="pending">
        <Stack>
          <RevisionLine revision={latest} />
          <Diff before={published?.content} after={latest.content} />
          <Divider label={t('article.preview')} />
          <Markdown
            text={latest.content.body}
            lang={latest.content.language}
            images={`/v1/articles/${no}/images`}
          />
        </Stack>
      </Tabs.Panel>
      <Tabs.Panel value="history">
        <History no={no} />
      </Tabs.Panel>
    </Tabs>
  );
};

export const ArticlePage = () => {
  const t = useT();
  const { no } = useParams();
  const nameOf = useNameOf();
  const propertiesOf = useProperties();
  const { data: article, error, refetch } = useQuery(articleQuery(no));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!article) return <Loading />;
  const { editorial, publishedAt, pending } = article;
  const ticket = editorial?.ticket;
  return (
    <Stack>
      <Text size="sm" c="dimmed" mb={-8}>
        <TextLink to="/knowledge" inherit underline="always" c="inherit">
          {t('page.knowledge')}
        </TextLink>{' '}
        · {article.no}
      </Text>
      <PageTitle
        title={article.title}
        own
        actions={editorial ? <Actions no={no} editorial={editorial} /> : undefined}
      >
        <Badges article={article} />
      </PageTitle>
      <div className={classes.columns}>
        {editorial ? (
          <Stack>
            <Notices article={article} editorial={editorial} />
            <StaffTabs article={article} editorial={editorial} />
          </Stack>
        ) : (
          <Reading article={article} />
        )}
        <Stack>
          {editorial && pending ? (
            <Findings
              findings={editorial.findings}
              hasImages={editorial.latest.content.body.includes('attachment:')}
            />
          ) : null}
          <Paper bg="var(--surface)" px="md" py="sm">
            <Facts
              rows={[
                ...propertiesOf(article).slice(editorial ? 0 : 1),
                [t('article.publishedAt'), publishedAt && <Instant at={publishedAt} />],
                [t('article.reviewOn'), article.reviewOn],
                [t('common.owner'), nameOf('people', article.owner)],
                [
                  t('article.source'),
                  ticket && (
                    <TextLink to="/tickets/$no" params={{ no: ticket }} size="sm">
                      {ticket}
                    </TextLink>
                  ),
                ],
                [t('article.solved'), t('article.times', { count: article.solved })],
              ]}
            />
          </Paper>
        </Stack>
      </div>
    </Stack>
  );
};
