/** The checks of one version: each one's purpose, with its script or query folded away. */
import { Badge, Code, Group, Stack, Text } from '@mantine/core';
import { purposeOf } from '@perennial/compose/summary/check-purpose';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useLocale } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Fold } from '../../../parts/fold.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { useCheckSetT } from './messages.ts';

export const checkSetQuery = (no: string) =>
  queryOptions({
    queryKey: ['check-sets', no],
    queryFn: ({ signal }) => api.get('/v1/check-sets/{no}', { params: { no }, signal }),
  });

export const CheckList = ({ no }: { no: string }) => {
  const [s, locale, duration] = [useCheckSetT(), useLocale(), useDuration()];
  const { data: set, error } = useQuery(checkSetQuery(no));
  if (!set) return error ? <Failed error={error} /> : <Loading />;
  return set.checks.map((check) => {
    const { id, name, how, everyMs, source, change } = check;
    return (
      <Stack key={id} gap={0}>
        <Group gap="xs">
          <Text fw={600} size="sm" translate="no">
            {purposeOf(check, locale)}
          </Text>
          {change ? (
            <Badge variant="light" color="orange">
              {s(`change.${change}`)}
            </Badge>
          ) : null}
        </Group>
        <Fold
          label={`${s(`how.${how}`)} · ${everyMs ? s('every', { time: duration(everyMs) }) : s('onRequest')}`}
        >
          <Text size="sm" translate="no">
            {name}
          </Text>
          <Code block style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
            {source}
          </Code>
        </Fold>
      </Stack>
    );
  });
};
