/** The form that writes an article. */
import { Alert, Button, Stack, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api, fetchEtag, problemOf } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { useStoredDraft } from '../../../../parts/drafts.ts';
import { DraftRestored } from '../../../../parts/form/notices.tsx';
import { TextLink } from '../../../../parts/links.tsx';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { errorText } from '../../../../parts/state.tsx';
import classes from '../article.module.css';
import { type Finding, Findings } from '../findings.tsx';
import { type Article, articleQuery, articlesKey, type Content } from '../queries.ts';
import { BodyField } from './body.tsx';
import { PropertyFields } from './properties.tsx';

/** `existing` is absent for a new article. */
type Props = {
  initial: Content;
  ticket: string | undefined;
  existing?: { no: string; rev: number; summary: string };
};

/** `rev` is the revision that the writing started from, not that of a later refetch. */
type Draft = { content: Content; summary: string; rev: number };

/** The longest first, so that a name inside an address does not break the address. */
const without = (text: string, findings: readonly Finding[]): string =>
  findings
    .toSorted((a, b) => b.text.length - a.text.length)
    .reduce((rest, finding) => rest.replaceAll(finding.text, '×××'), text);

export const Editor = ({ initial, ticket, existing }: Props) => {
  const t = useT();
  const navigate = useNavigate();
  const client = useQueryClient();
  const { tenant, id } = useMe();
  const [stored, updateDraft] = useStoredDraft<Draft>(
    `${tenant}/${id}/article/${existing?.no ?? `new/${ticket}`}`,
  );
  const opened: Draft = { content: initial, summary: existing?.summary ?? '', rev: existing?.rev ?? 0 };
  const { content, summary, rev } = stored ?? opened;
  const [isRestored, setRestored] = useState(stored !== undefined);
  const discard = (): void => {
    updateDraft(() => undefined);
    setRestored(false);
  };
  const change = (next: (old: Content) => Content): void =>
    updateDraft((old = opened) => ({ ...old, content: next(old.content) }));
  const set = (fields: Partial<Content>): void => change((old) => ({ ...old, ...fields }));
  const setSummary = (text: string): void => updateDraft((old = opened) => ({ ...old, summary: text }));
  const source = ticket === undefined ? {} : { ticket };
  const typed = `${content.title}\n${content.body}`;
  const [text] = useDebouncedValue(typed, 500);
  const checked = useQuery({
    queryKey: ['article-check', text, ticket],
    queryFn: ({ signal }) => api.post('/v1/article-checks', { body: { text, ...source }, signal }),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const store = async (overwrite: boolean): Promise<Article> => {
    const { versions = '', ...rest } = content;
    const body = { ...rest, ...(versions.trim() !== '' && { versions }) };
    if (!existing) return api.post('/v1/articles', { body: { ...body, ...source } });
    const params = { no: existing.no };
    const current = overwrite ? (await api.get('/v1/articles/{no}', { params })).editorial?.rev : undefined;
    return api.post('/v1/articles/{no}/edit', {
      params,
      ifMatch: await fetchEtag(`article/${existing.no}`),
      body: { ...body, rev: current ?? rev, ...(summary.trim() !== '' && { summary }) },
    });
  };
  const save = useMutation({
    mutationFn: store,
    onSuccess: (article) => {
      discard();
      client.setQueryData(articleQuery(article.no).queryKey, article);
      void client.invalidateQueries({ queryKey: articlesKey });
      return navigate({
        to: '/knowledge/$no',
        params: { no: article.no },
        search: { tab: 'pending' },
        replace: true,
      });
    },
  });
  const problem = problemOf(save.error);
  const errorOf = (field: string): string | undefined =>
    problem?.errors?.find(({ path }) => path.split('/')[1] === field)?.message;
  const submit = (
    <Button type="submit" loading={save.isPending}>
      {t('article.saveDraft')}
    </Button>
  );
  return (
    <Stack
      component="form"
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate(false);
      }}
    >
      <PageTitle
        title={existing ? t('article.editing', { no: existing.no }) : t('article.new')}
        actions={submit}
      />
      {isRestored ? <DraftRestored onDiscard={discard} /> : null}
      {save.error ? (
        <Alert color="red" role="alert">
          {errorText(save.error, t)}
          {existing && problem?.code === 'revision.conflict' ? (
            <Stack gap="xs" mt="xs" align="flex-start">
              <TextLink
                to="/knowledge/$no"
                params={{ no: existing.no }}
                search={{ tab: 'pending' }}
                target="_blank"
                size="sm"
                underline="always"
              >
                {t('article.openCurrent')}
              </TextLink>
              <Button size="xs" variant="default" onClick={() => save.mutate(true)}>
                {t('article.overwrite')}
              </Button>
            </Stack>
          ) : null}
        </Alert>
      ) : null}
      <div className={classes.columns}>
        <Stack>
          <TextInput
            label={t('common.title')}
            required
            maxLength={200}
            value={content.title}
            error={errorOf('title')}
            onChange={({ target }) => set({ title: target.value })}
          />
          <BodyField
            body={content.body}
            lang={content.language}
            no={existing?.no}
            error={errorOf('body')}
            onChange={(next) => change((old) => ({ ...old, body: next(old.body) }))}
          />
          {existing ? (
            <TextInput
              label={t('article.summary')}
              maxLength={500}
              value={summary}
              onChange={({ target }) => setSummary(target.value)}
            />
          ) : null}
        </Stack>
        <Stack>
          <Findings
            findings={checked.data?.items.filter((finding) => typed.includes(finding.text)) ?? []}
            hasImages={content.body.includes('attachment:')}
            onRemove={(findings) =>
              set({ title: without(content.title, findings), body: without(content.body, findings) })
            }
          />
          <PropertyFields content={content} errorOf={errorOf} set={set} />
        </Stack>
      </div>
    </Stack>
  );
};
