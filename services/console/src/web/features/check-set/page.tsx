/** One version of a site's checks, in full, for the customer who signs it. */
import { Badge, Code, Group, Stack, Text, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api } from '../../api/client.ts';
import { useNameOf } from '../../api/directory.ts';
import { useT } from '../../i18n/hooks.ts';
import { useDuration } from '../../parts/duration.ts';
import { Facts } from '../../parts/facts.tsx';
import { PageTitle } from '../../parts/page-title.tsx';
import { Failed, Loading } from '../../parts/state.tsx';
import { SubjectLink } from '../../parts/subject-link.tsx';
import { useCheckSetT } from './messages.ts';

const { useParams } = getRouteApi('/check-sets/$no');

export const CheckSetPage = () => {
  const [t, s] = [useT(), useCheckSetT()];
  const [nameOf, duration] = [useNameOf(), useDuration()];
  const { no } = useParams();
  const { data: set, error } = useQuery({
    queryKey: ['check-sets', no],
    queryFn: ({ signal }) => api.get('/v1/check-sets/{no}', { params: { no }, signal }),
  });
  if (!set) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Stack maw={960}>
      <PageTitle title={s('title', { no, version: set.version })} />
      <Text size="sm" c="dimmed" mt={-12}>
        {s('about')}
      </Text>
      <Facts
        rows={[
          [t('common.site'), nameOf('sites', set.site)],
          [s('url'), set.url],
          [s('prometheus'), set.prometheus],
          [
            s('approval'),
            set.approval && <SubjectLink key="approval" type="approval" id={set.approval.no} />,
          ],
          [
            t('common.recordHash'),
            <Code key="hash" style={{ overflowWrap: 'anywhere' }}>
              {set.hash}
            </Code>,
          ],
        ]}
      />
      {set.checks.map(({ id, name, how, everyMs, source, change }) => (
        <Stack key={id} gap={4}>
          <Group gap="xs">
            <Title order={2} size="h5" translate="no">
              {name}
            </Title>
            {change ? (
              <Badge variant="light" color="orange">
                {s(`change.${change}`)}
              </Badge>
            ) : null}
            <Text size="xs" c="dimmed">
              {s(`how.${how}`)} · {everyMs ? s('every', { time: duration(everyMs) }) : s('onRequest')}
            </Text>
          </Group>
          <Code block style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
            {source}
          </Code>
        </Stack>
      ))}
    </Stack>
  );
};
