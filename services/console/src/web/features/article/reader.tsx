/** An article in a drawer, so that the form or the reply beside it keeps its text. */

import { Button, Drawer, Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useT } from '../../i18n/hooks.ts';
import { TextLink } from '../../parts/links.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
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
  /** Adds a text to the reply that is being written. */
  onInsert?: ((text: string) => void) | undefined;
};

export const Reader = ({ no, title, ticket, onClose, onInsert }: Props) => {
  const t = useT();
  const { data: article, error } = useQuery(articleQuery(no));
  const insert = (text: string): void => {
    onInsert?.(text);
    onClose();
  };
  return (
    <Drawer
      opened
      position="right"
      size="xl"
      title={<span translate="no">{title}</span>}
      onClose={onClose}
      closeButtonProps={{ 'aria-label': t('common.close') }}
    >
      {error ? <Failed error={error} /> : null}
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
              <Button size="xs" onClick={() => insert(asReplyText(article.body))}>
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
