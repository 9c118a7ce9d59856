/** The default page of one record. */
import { Anchor, Card, Stack } from '@mantine/core';
import { ApiError } from '@perennial/client/client';
import { isStandard, type RecordType } from '@perennial/domain/platform/record/define';
import { allRecordTypes } from '@perennial/features/record-types';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi, Link, Navigate } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useT } from '../../../i18n/hooks.ts';
import { type Fact, Facts } from '../../../parts/facts.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { RenewalRedirect } from '../../customers/renewal/index.ts';
import { UpdateRecord } from './forms.tsx';
import { recordQuery } from './queries.ts';
import { StateBadge, useLabel, useText } from './values.tsx';

const RecordDetail = ({ type, id }: { type: RecordType; id: string }) => {
  const t = useT();
  const label = useLabel();
  const text = useText(type);
  const nameOf = useNameOf();
  const instant = useInstant();
  const { data: record, error, refetch } = useQuery(recordQuery(type, id));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!record) return <Loading />;
  const hasCustomerField = Object.values(type.fields).some(({ kind }) => kind === 'customer');
  const rows: Fact[] = [
    ...Object.keys(type.fields).map((name): Fact => [label(type, `field.${name}`), text(record, name)]),
    [t('common.customer'), !hasCustomerField && nameOf('customers', record.customer)],
    [t('record.openedAt'), instant(record.openedAt)],
    [t('record.closedAt'), record.closedAt && instant(record.closedAt)],
    [t('record.outcome'), record.outcome],
  ];
  return (
    <Stack maw={880}>
      <Anchor component={Link} to={`/records?type=${type.path}`} size="sm">
        {label(type, 'plural')}
      </Anchor>
      <PageTitle
        title={id}
        own
        actions={isStandard(type) ? <UpdateRecord type={type} record={record} /> : undefined}
      >
        <StateBadge type={type} record={record} />
      </PageTitle>
      <Card withBorder>
        <Facts rows={rows} />
      </Card>
    </Stack>
  );
};

export const RecordPage = () => {
  const params = getRouteApi('/records/$type/$id').useParams();
  if (params.type === 'regulations')
    return <Navigate to="/regulations/$id" params={{ id: params.id }} replace />;
  if (params.type === 'renewals') return <RenewalRedirect no={params.id} />;
  const [, type] = allRecordTypes.find(([, { path }]) => path === params.type) ?? [];
  return type ? <RecordDetail type={type} id={params.id} /> : <Failed error={new ApiError(404, undefined)} />;
};
