/** Earlier approvals of the same subject. */

import { Anchor, Badge, Group, Stack, Text } from '@mantine/core';
import { titleIn } from '@perennial/compose/summary/read';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { type Approval, ofSubjectQuery } from './queries.ts';

export const approvalColors = {
  pending: 'orange',
  approved: 'teal',
  executing: 'teal',
  rejected: 'red',
  expired: 'gray',
} as const satisfies Record<Approval['state'], string>;

export const History = ({ approval: { no, subject } }: { approval: Approval }) => {
  const [t, locale] = [useT(), useLocale()];
  const { data, error, refetch } = useQuery(ofSubjectQuery(subject));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  const others = data.filter((one) => one.no !== no).toReversed();
  if (others.length === 0)
    return (
      <Text size="sm" c="dimmed">
        {t('approval.noHistory')}
      </Text>
    );
  return (
    <Stack gap="sm">
      {others.map((one) => (
        <div key={one.no}>
          <Group gap="xs">
            <Anchor component={Link} to={`/approvals/${one.no}`} size="sm">
              {one.no}
            </Anchor>
            <Badge size="sm" variant="light" color={approvalColors[one.state]} tt="none">
              {t(`approvalState.${one.state}`)}
            </Badge>
          </Group>
          <Text size="sm">{titleIn(one, locale)}</Text>
          <Text size="xs" c="dimmed">
            <Instant at={one.updatedAt} />
            {one.signatures.map(({ by }) => ` · ${by.name}`)}
          </Text>
        </div>
      ))}
    </Stack>
  );
};
