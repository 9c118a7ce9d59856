import { Stack } from '@mantine/core';
import { healthCheckMessages, healthCheckPages } from '@perennial/features/prevention/health-check/messages';
import { outcomes, reviewerRoles } from '@perennial/features/prevention/health-check/rules';
import { todayIn } from '@perennial/messages/format/time';
import { signerMessages } from '@perennial/messages/platform/signers';
import { IconClipboardCheck } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { usePagedList } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { linesOf, type Values } from '../../../parts/form/fields.ts';
import { useStart } from '../../../parts/form/start.ts';
import { Instant } from '../../../parts/instant.tsx';
import { ShowMore } from '../../../parts/paged-list.tsx';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { SignerCheck } from '../../../parts/signer-check.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { contractsQuery } from '../../contracts/contract/index.ts';
import { prerequisitesField } from '../../customers/readiness/index.ts';
import { rowsQuery } from '../../customers/register/index.ts';
import { CheckState } from './badge.tsx';
import { Plans } from './plans.tsx';

const Run = () => {
  const s = useMessages(healthCheckPages);
  const r = useMessages(healthCheckMessages);
  const t = useT();
  const signers = useMessages(signerMessages);
  const [nameOf, navigate] = [useNameOf(), useNavigate()];
  const { data: contracts = [], isPending } = useQuery(contractsQuery);
  const sites = useQuery(rowsQuery('sites'));
  const { forCustomer, forSite } = useStart();
  // A link opens the form at once, and its fields take their first values from these.
  if (isPending || sites.isPending) return null;
  const choices = contracts.map(({ id, customer }) => ({
    value: id,
    label: `${nameOf('customers', customer)} · ${nameOf('contracts', id)}`,
  }));
  const all = sites.data?.items ?? [];
  const wanted = forCustomer ?? all.find(({ id }) => id === forSite)?.customer;
  const inForce = contracts.find(
    ({ customer, from, to, timeZone }) =>
      customer === wanted && from <= todayIn(timeZone) && todayIn(timeZone) <= to,
  );
  const sitesOf = (values: Values): string[] => {
    const customer = contracts.find(({ id }) => id === values.contract)?.customer;
    return values.sites
      ? linesOf(values.sites)
      : all.filter((site) => site.customer === customer && !site.staging).map(({ id }) => id);
  };
  return (
    <DialogButton
      variant="filled"
      label={s('run')}
      start="health-check"
      intro={s('run.about')}
      form={bind(
        [
          { kind: 'pick', name: 'contract', label: r('contract'), choices, initially: inForce?.id },
          {
            kind: 'entries',
            of: 'sites',
            name: 'sites',
            label: s('run.sites'),
            optional: true,
            initially: forSite,
          },
          prerequisitesField('health-check', sitesOf),
          {
            kind: 'pick',
            name: 'reviewer',
            label: signers('reviewer'),
            choices: choicesOf(reviewerRoles, (role) => t(`role.${role}`)),
            initially: 'engineer',
          },
          {
            kind: 'slot',
            name: 'signers',
            label: '',
            render: ({ reviewer }) => reviewer && <SignerCheck roles={reviewer} />,
          },
        ],
        undefined,
      )}
      send={async (body, idempotencyKey) => {
        const { no } = await postForm('/v1/health-checks', { body, idempotencyKey });
        await navigate({ to: '/health-checks/$no', params: { no } });
      }}
      changes={['health-checks']}
    />
  );
};

export const HealthChecksTab = () => {
  const s = useMessages(healthCheckPages);
  const r = useMessages(healthCheckMessages);
  const [nameOf, { can, customer }] = [useNameOf(), useMe()];
  const query = usePagedList({
    queryKey: ['health-checks', 'list'],
    fetchPage: (position, signal) =>
      api.get('/v1/health-checks', { query: { limit: 20, ...position }, signal }),
    staleTime: 0,
  });
  if (!query.data) return query.error ? <Failed error={query.error} /> : <Loading />;
  const checks = query.data.items;
  const run = can('health-check.write') ? <Run /> : null;
  return (
    <Stack gap="lg">
      {checks.length === 0 && !query.hasNextPage ? (
        <Empty title={s('empty')} icon={IconClipboardCheck} action={run}>
          {s(customer === undefined ? 'empty.vendor' : 'empty.customer')}
        </Empty>
      ) : (
        <Section title={s('reports')} actions={run}>
          <Rows
            headings={[
              s('no'),
              r('customer'),
              s('started'),
              s('state'),
              ...outcomes.map((one) => r(`outcome.${one}`)),
            ]}
            none=""
            minWidth={720}
            rows={checks.map(({ no, customer, openedAt, state, counts }) => ({
              key: no,
              cells: [
                <SubjectLink key="no" type="healthcheck" id={no} />,
                nameOf('customers', customer),
                <Instant key="at" at={openedAt} />,
                <CheckState key="state" state={state} />,
                ...outcomes.map((one) => counts[one]),
              ],
            }))}
          />
          <ShowMore query={query} />
        </Section>
      )}
      <Plans />
    </Stack>
  );
};
