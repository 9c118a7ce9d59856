/** An article in a drawer, so that the form or the reply beside it keeps its text. */

import { Button, Drawer, Group, Stack } from '@mantine/core';
import { imagesOf } from '@perennial/domain/desk/article/rules';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { useMutation, useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useT } from '../../../i18n/hooks.ts';
import { TextLink } from '../../../parts/links.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { Badges } from './badges.tsx';
import { Markdown } from './markdown.tsx';
import { articleQuery } from './queries.ts';
import { asReplyText } from './reply-text.ts';
import { SolvedButton } from './solved-button.tsx';

type Props = {
  no: string;
  title: string;
  ticket?: string;
  onClose: () => void;
  onInsert?: Insert | undefined;
};

/** Adds a text and its files to the reply that is being written. */
export type Insert = (text: string, files: MessageAttachment[]) => void;

const picturesOf = (no: string, body: string): Promise<MessageAttachment[]> =>
  Promise.all(
    imagesOf(body).map(async (sha256, i) => {
      const { type, size } = await api.get('/v1/articles/{no}/images/{sha256}', { params: { no, sha256 } });
      return { sha256, name: `${no}-${i + 1}.${type.slice(type.indexOf('/') + 1)}`, type, bytes: size };
    }),
  );

export const Reader = ({ no, title, ticket, onClose, onInsert }: Props) => {
  const t = useT();
  const { data: article, error } = useQuery(articleQuery(no));
  const insert = (text: string, files: MessageAttachment[] = []): void => {
    onInsert?.(text, files);
    onClose();
  };
  const insertBody = useMutation({
    mutationFn: (body: string) => picturesOf(no, body),
    // By its number, search learns that the article answers this ticket.
    onSuccess: (files, body) => insert(`${no} ${title}\n${asReplyText(body, files)}`, files),
  });
  return (
    <Drawer
      opened
      position="right"
      size="xl"
      title={<span translate="no">{title}</span>}
      onClose={onClose}
      closeButtonProps={{ 'aria-label': t('common.close') }}
    >
      {error || insertBody.error ? <Failed error={error ?? insertBody.error} /> : null}
      {article ? (
        <Stack>
          <Group gap="xs">
            <TextLink to="/knowledge/$no" params={{ no }} target="_blank" size="sm">
              {no}
            </TextLink>
            <Badges article={article} />
          </Group>
          {onInsert && article.state === 'published' && article.visibility === 'public' ? (
            <Group gap="xs">
              <Button
                size="xs"
                loading={insertBody.isPending}
                onClick={() => insertBody.mutate(article.body)}
              >
                {t('article.insertText')}
              </Button>
              <Button
                size="xs"
                variant="default"
                onClick={() => insert(`${title}\n${location.origin}/knowledge/${no}`)}
              >
                {t('article.insertLink')}
              </Button>
            </Group>
          ) : null}
          <Markdown text={article.body} lang={article.language} images={`/v1/articles/${no}/images`} />
          {article.state === 'published' ? <SolvedButton no={no} ticket={ticket} /> : null}
        </Stack>
      ) : (
        !error && <Loading />
      )}
    </Drawer>
  );
};
