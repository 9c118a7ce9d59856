import { Badge } from '@mantine/core';
import { IconLock } from '@tabler/icons-react';
import { useT } from '../../../i18n/hooks.ts';
import type { Revision, Summary } from './queries.ts';

export const stateColors: Record<Revision['state'], string> = {
  'draft': 'gray',
  'in-review': 'blue',
  'published': 'teal',
  'superseded': 'gray',
  'withdrawn': 'red',
  'discarded': 'gray',
};

/** Only what differs from a published, public and current article gets a badge. */
export const Badges = ({ article: { state, pending, needsReview, visibility } }: { article: Summary }) => {
  const t = useT();
  const shown = pending ?? state;
  return (
    <>
      {visibility === 'internal' ? (
        <Badge variant="light" color="yellow" leftSection={<IconLock size={12} aria-hidden />}>
          {t('article.visibility.internal')}
        </Badge>
      ) : null}
      {shown === 'published' ? null : (
        <Badge variant="light" color={stateColors[shown]}>
          {state === 'published' && pending
            ? t(`article.newRevision.${pending}`)
            : t(`revisionState.${shown}`)}
        </Badge>
      )}
      {needsReview ? (
        <Badge variant="light" color="orange">
          {t('article.view.due')}
        </Badge>
      ) : null}
    </>
  );
};
