/** The guided path to a first upgrade. Its state is derived from the vendor's records, so anybody can continue it. */
import { Group, Stack, Text } from '@mantine/core';
import { upgradeSetupMessages } from '@perennial/features/customers/upgrade-setup/messages';
import { roleFor, type SetupStep } from '@perennial/features/customers/upgrade-setup/rules';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Checklist } from '../../../parts/checklist.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { DefineProduct, EditProduct } from '../../delivery/connect/index.ts';
import { AddPerson } from '../../platform/people/index.ts';
import { AddCustomer, useRegisterContext } from '../register/index.ts';
import { ConnectSite } from './connect-site.tsx';
import { NewRelease } from './new-release.tsx';
import { setupQuery } from './queries.ts';
import { SiteStatus } from './site-status.tsx';

export const UpgradeSetupPage = () => {
  const [u, { t, s }] = [useMessages(upgradeSetupMessages), useRegisterContext()];
  const { data: setup, error } = useQuery({
    ...setupQuery,
    refetchInterval: ({ state }) => state.data?.sites.some(({ agentSilent }) => agentSilent) && 3_000,
  });
  if (!setup) return error ? <Failed error={error} /> : <Loading />;
  const { steps, products, sites } = setup;
  const isDone = (wanted: SetupStep): boolean => steps.some(({ step, done }) => step === wanted && done);
  const next = steps.find(({ done, permitted }) => permitted && !done)?.step;
  const button = (step: SetupStep, ...needs: SetupStep[]) => ({
    variant: step === next ? 'filled' : 'default',
    disabled: !needs.every(isDone),
  });
  const actions: Record<SetupStep, ReactNode> = {
    'customer': <AddCustomer {...button('customer')} />,
    'lead': <AddPerson {...button('lead')} side="staff" firstRole="lead" label={s('start.addLead')} />,
    'qa': <AddPerson {...button('qa')} side="staff" firstRole="qa" label={s('start.addQa')} />,
    'customer-owner': (
      <AddPerson
        {...button('customer-owner', 'customer')}
        side="customer"
        firstRole="customer-owner"
        label={s('start.addOwner')}
      />
    ),
    'product': (
      <Group gap="xs">
        {products.length === 0 ? <DefineProduct {...button('product')} /> : null}
        {products.map(({ id }) => (
          <EditProduct key={id} id={id} />
        ))}
      </Group>
    ),
    'staging': <ConnectSite {...button('staging', 'customer', 'product')} setup={setup} staging />,
    'site': <ConnectSite {...button('site', 'customer', 'product')} setup={setup} staging={false} />,
    'upgrade': <NewRelease {...button('upgrade', 'staging', 'site')} />,
  };
  const statusOf = (staging: boolean): ReactNode =>
    sites
      .filter((site) => site.connected && site.staging === staging)
      .map((site) => <SiteStatus key={site.id} site={site} isFirstSetup={!isDone('upgrade')} />);
  const details: Partial<Record<SetupStep, ReactNode>> = {
    product: <Text size="sm">{products.map(({ name }) => name).join(' · ')}</Text>,
    staging: statusOf(true),
    site: statusOf(false),
  };
  return (
    <Stack maw={860}>
      <BackLink to="/upgrades">{t('page.upgrades')}</BackLink>
      <PageTitle title={u('title')} />
      <Text size="sm" c="dimmed" mt={-8}>
        {u('about')}
      </Text>
      <Checklist
        isNumbered
        doneLabel={s('start.done')}
        items={steps.map(({ step, done, permitted }) => ({
          title: u(`step.${step}`),
          isDone: done,
          hint: !(done || permitted) && u('waitsFor', { role: roleFor(step) }),
          details: details[step],
          action: permitted && actions[step],
        }))}
      />
    </Stack>
  );
};
