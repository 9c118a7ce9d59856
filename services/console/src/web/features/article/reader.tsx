/** An article in a drawer, so that the form or the reply beside it keeps its text. */
import { Drawer, Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useT } from '../../i18n/hooks.ts';
import { TextLink } from '../../parts/links.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { Badges } from './badges.tsx';
import { Markdown } from './markdown.tsx';
import { articleQuery } from './queries.ts';
import { SolvedButton } from './solved-button.tsx';

type Props = { no: string; title: string; ticket: string | undefined; onClose: () => void };

export const Reader = ({ no, title, ticket, onClose }: Props) => {
  const t = useT();
  const { data: article, error } = useQuery(articleQuery(no));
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
          <Markdown text={article.body} lang={article.language} images={`/v1/articles/${no}/images`} />
          {article.state === 'published' ? <SolvedButton no={no} ticket={ticket} /> : null}
        </Stack>
      ) : (
        !error && <Loading />
      )}
    </Drawer>
  );
};
