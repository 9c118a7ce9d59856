/** One version of a site's checks, in full, for the customer who signs it. */

import { Code, Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { Fold } from '../../../parts/fold.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { CheckList, checkSetQuery } from './list.tsx';
import { useCheckSetT } from './messages.ts';

const { useParams } = getRouteApi('/check-sets/$no');

export const CheckSetPage = () => {
  const [t, s] = [useT(), useCheckSetT()];
  const nameOf = useNameOf();
  const { no } = useParams();
  const { data: set, error } = useQuery(checkSetQuery(no));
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
        ]}
      />
      <CheckList no={no} />
      <Fold label={t('common.recordHash')}>
        <Code style={{ overflowWrap: 'anywhere' }}>{set.hash}</Code>
      </Fold>
    </Stack>
  );
};
