/** The page of one contract. */

import { Grid, Stack, Text, Title } from '@mantine/core';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { localTitle } from '@perennial/messages/format/name';
import { todayIn } from '@perennial/messages/format/time';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { lazy, Suspense } from 'react';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Concessions } from '../../../parts/concessions.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { UntrackedClauses } from '../../../parts/untracked-clauses.tsx';
import { HeldNotice } from '../../customers/customer/index.ts';
import { Renewal } from '../../customers/renewal/index.ts';
import { Credits } from '../credit/index.ts';
import { EntitlementTable, Recalculations } from '../entitlement/index.ts';
import { OutsideWork } from '../outside-work/index.ts';
import { Acknowledgements } from './acknowledgements.tsx';
import { ObligationCalendar } from './calendar.tsx';
import { Opening } from './opening.tsx';
import { Papers } from './papers.tsx';
import { EnterTerms } from './plans/enter-terms.tsx';
import { contractQuery } from './queries.ts';
import { Stages } from './sla-targets.tsx';
import { Terms } from './terms.tsx';
import { Versions } from './versions.tsx';

const SectionEditor = lazy(async () => ({
  default: (await import('./edit/section-editor.tsx')).SectionEditor,
}));

const Coming = lazy(async () => ({ default: (await import('./coming.tsx')).Coming }));

const { useParams } = getRouteApi('/contracts/$id');

const ContractConcessions = ({ id }: { id: string }) => {
  const { data, error } = useQuery({
    // Under the credits' key, so that a command on a credit refetches it.
    queryKey: ['credits', id, 'concessions'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/concessions', { params: { id }, signal }),
  });
  return error ? <Failed error={error} /> : <Concessions items={data?.items.toReversed()} />;
};

export const ContractPage = () => {
  const { id } = useParams();
  const t = useT();
  const locale = useLocale();
  const { can } = useMe();
  const nameOf = useNameOf();
  const money = useMoney();
  const { data: contract, error, refetch } = useQuery(contractQuery(id));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!contract) return <Loading />;
  const { customer, from, to, annualFee, timeZone } = contract;
  const today = todayIn(timeZone);
  return (
    <Stack>
      <BackLink to="/contracts">{t('page.contracts')}</BackLink>
      <PageTitle
        own
        title={localTitle(contract, locale) ?? nameOf('contracts', id) ?? id}
        actions={
          <>
            {can('contract-year.read') ? (
              <ButtonLink to="/contract-years" search={{ contract: id }} size="xs" variant="default">
                {t('page.contractYears')}
              </ButtonLink>
            ) : null}
            {can('account.read') ? (
              <ButtonLink to="/statements/$id" params={{ id }} size="xs" variant="default">
                {t('common.statement')}
              </ButtonLink>
            ) : null}
            {can('contract.write') ? (
              <Suspense>
                <SectionEditor id={id} />
              </Suspense>
            ) : null}
          </>
        }
      />
      <Text size="sm" c="dimmed">
        {[
          nameOf('customers', customer),
          `${from} – ${to}`,
          annualFee && money(annualFee.amount, annualFee.currency),
          contract.availability && `${t('clock.availability')} ≥ ${contract.availability.target} %`,
        ]
          .filter(Boolean)
          .join(' · ')}
      </Text>
      {can('register.write') ? <HeldNotice customer={customer} /> : null}
      {can('fee.read') ? <Acknowledgements id={id} /> : null}
      {contract.coming?.length ? (
        <Suspense>
          <Coming contract={contract} />
        </Suspense>
      ) : null}
      <Renewal contract={contract} />
      <Grid gap="xl">
        <Grid.Col span={{ base: 12, lg: 7 }}>
          <Stack>
            {can('entitlement.read') ? (
              <>
                <Title order={2} size="h5">
                  {t('contract.entitlements')}
                </Title>
                <EntitlementTable id={id} />
              </>
            ) : null}
            {can('contract.write') && contract.unentered?.length ? (
              <div>
                <EnterTerms
                  contract={id}
                  entered={serviceKeys.filter((key) => contract.services?.[key]?.included)}
                />
              </div>
            ) : null}
            {can('fee.read') ? <Recalculations id={id} /> : null}
            <OutsideWork contract={contract} />
            {can('credit.read') ? (
              <>
                <ContractConcessions id={id} />
                <Title order={2} size="h5">
                  {t('contract.credits')}
                </Title>
                <Credits contract={id} />
              </>
            ) : null}
          </Stack>
        </Grid.Col>
        <Grid.Col span={{ base: 12, lg: 5 }}>
          <Stack>
            <Title order={2} size="h5">
              {t('contract.keyDates')}
            </Title>
            <ObligationCalendar contract={contract} today={today} />
            <Title order={2} size="h5">
              {t('contract.slaTargets')}
            </Title>
            <Stages contract={contract} today={today} />
            <Terms contract={contract} />
            {contract.otherClauses?.length ? <UntrackedClauses clauses={contract.otherClauses} /> : null}
            <Opening id={id} />
            <Title order={2} size="h5">
              {t('contract.versions')}
            </Title>
            <Versions id={id} />
            {can('fee.read') ? (
              <Papers id={id} newest={contract.coming?.at(-1)?.version ?? contract.version} />
            ) : null}
          </Stack>
        </Grid.Col>
      </Grid>
    </Stack>
  );
};
