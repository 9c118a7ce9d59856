/** An article's revisions, and what each one changed. */

import { Badge, Group, NativeSelect, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { stateColors } from './badges.tsx';
import { useProperties } from './properties.ts';
import { type Content, type Revision, revisionsQuery } from './queries.ts';
import { TextDiff } from './text-diff.tsx';

export const Diff = ({ before, after }: { before: Content | undefined; after: Content }) => {
  const propertiesOf = useProperties();
  const [old = '', next = ''] = [before, after].map(
    (content) =>
      content &&
      [content.title, ...propertiesOf(content).map((pair) => pair.join(': ')), '', content.body].join('\n'),
  );
  return <TextDiff before={old} after={next} />;
};

export const RevisionLine = ({ revision: { number, state, edited, reviewed } }: { revision: Revision }) => {
  const t = useT();
  const nameOf = useNameOf();
  const instant = useInstant();
  const stamp = ({ by, at }: Revision['edited']) => ({ name: nameOf('people', by) ?? by, time: instant(at) });
  return (
    <Stack gap={2}>
      <Group gap="xs">
        <Text size="sm" fw={600}>
          {t('article.revision', { number })}
        </Text>
        <Badge variant="light" color={stateColors[state]}>
          {t(`revisionState.${state}`)}
        </Badge>
        <Text size="sm" c="dimmed">
          {[t('article.editedBy', stamp(edited)), reviewed && t('article.reviewedBy', stamp(reviewed))]
            .filter(Boolean)
            .join(' · ')}
        </Text>
      </Group>
      {edited.note ? <Text size="sm">{edited.note}</Text> : null}
    </Stack>
  );
};

export const History = ({ no }: { no: string }) => {
  const t = useT();
  const { data, error } = useQuery(revisionsQuery(no));
  const [chosen, choose] = useState<{ to?: number; from?: number }>({});
  if (error) return <Failed error={error} />;
  const revisions = data?.items ?? [];
  const to = revisions.find(({ number }) => number === chosen.to) ?? revisions[0];
  if (!to) return <Loading />;
  const earlier = revisions.filter(({ number }) => number < to.number);
  const from =
    earlier.find(({ number }) => number === chosen.from) ??
    earlier.find(({ state }) => state !== 'discarded') ??
    earlier[0];
  const choices = (of: Revision[]) =>
    of.map(({ number, state }) => ({
      value: `${number}`,
      label: `${t('article.revision', { number })} · ${t(`revisionState.${state}`)}`,
    }));
  return (
    <Stack>
      <Group>
        <NativeSelect
          label={t('article.showRevision')}
          data={choices(revisions)}
          value={to.number}
          onChange={({ target }) => choose({ to: Number(target.value) })}
        />
        {from ? (
          <NativeSelect
            label={t('article.compareWith')}
            data={choices(earlier)}
            value={from.number}
            onChange={({ target }) => choose({ ...chosen, from: Number(target.value) })}
          />
        ) : null}
      </Group>
      <RevisionLine revision={to} />
      <Diff before={(from ?? to).content} after={to.content} />
    </Stack>
  );
};
