/** The checklist that takes a new vendor from `perennial init` to its first ticket. */

import { Group, Progress, Stack, Text, Title } from '@mantine/core';
import { upgradeSetupMessages } from '@perennial/features/customers/upgrade-setup/messages';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Checklist } from '../../../parts/checklist.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { contractsQuery } from '../../contracts/contract/index.ts';
import {
  AddCustomer,
  AddRow,
  rowsQuery,
  sites as siteEditor,
  useRegisterContext,
} from '../../customers/register/index.ts';
import { AddPerson, peopleQuery } from '../people/index.ts';
import { hasTicket } from './queries.ts';
import { completedSteps, laterSteps, type Step, steps } from './steps.ts';

export const FirstRun = () => {
  const context = useRegisterContext();
  const { s } = context;
  const o = useMessages(onboardingMessages);
  const u = useMessages(upgradeSetupMessages);
  const { hotline } = useMe();
  const queries = [
    useQuery(rowsQuery('customers')),
    useQuery(rowsQuery('sites')),
    useQuery(contractsQuery),
    useQuery(peopleQuery),
    useQuery({
      queryKey: ['first-run'],
      queryFn: hasTicket,
      refetchInterval: ({ state }) => !state.data && 10_000,
    }),
  ] as const;
  const [{ data: customers }, { data: sites }, { data: contracts }, { data: people }, { data: ticket }] =
    queries;
  if (!customers || !sites || !contracts || !people || ticket === undefined) {
    const failed = queries.find(({ error }) => error);
    return failed ? <Failed error={failed.error} retry={() => void failed.refetch()} /> : <Loading />;
  }
  const done = completedSteps({
    customers: customers.items,
    sites: sites.items,
    contracts,
    people: people.items,
    hasTicket: ticket,
    hotline,
  });
  const next = steps.find((step) => !done[step]);
  const count = steps.filter((step) => done[step]).length;
  const look = (step: Step) => ({ variant: step === next ? 'filled' : 'default', size: 'xs' });
  const blocked = { disabled: !done.customer };
  // The buttons stay mounted when their step is completed, because their dialog may be showing an invitation link.
  const actions: Record<Step, ReactNode> = {
    customer: (
      <Group gap="xs">
        <ButtonLink size="xs" variant="default" to="/customer-import">
          {o('title')}
        </ButtonLink>
        <AddCustomer {...look('customer')} />
      </Group>
    ),
    site: <AddRow {...look('site')} {...blocked} editor={siteEditor(context)} label={s('sites.add')} />,
    contract: done.customer ? (
      <ButtonLink {...look('contract')} to="/contracts/new">
        {context.t('contract.new')}
      </ButtonLink>
    ) : null,
    agent: <AddPerson {...look('agent')} side="staff" label={s('start.addAgent')} />,
    user: <AddPerson {...look('user')} {...blocked} side="customer" />,
    ticket: done.ticket ? (
      <ButtonLink {...look('ticket')} to="/tickets">
        {s('start.tickets')}
      </ButtonLink>
    ) : null,
    lead: <AddPerson side="staff" firstRole="lead" label={s('start.addLead')} />,
    qa: <AddPerson side="staff" firstRole="qa" label={s('start.addQa')} />,
    owner: <AddPerson {...blocked} side="customer" firstRole="customer-owner" label={s('start.addOwner')} />,
    branding: (
      <ButtonLink {...look('branding')} to="/admin" search={{ tab: 'vendor' }}>
        {context.t('adminTab.vendor')}
      </ButtonLink>
    ),
    administrator: <AddPerson side="staff" firstRole="administrator" label={s('start.addAdministrator')} />,
    security: <AddPerson side="staff" firstRole="security-administrator" label={s('start.addSecurity')} />,
  };
  const listOf = (shown: readonly Step[], isNumbered: boolean) => (
    <Checklist
      isNumbered={isNumbered}
      doneLabel={s('start.done')}
      items={shown.map((step) => ({
        title: s(`start.${step}`),
        isDone: done[step],
        hint:
          step === 'ticket'
            ? s('start.ticketHint', { button: context.t('portal.newTicket') })
            : s(`start.${step}Hint`),
        action: actions[step],
      }))}
    />
  );
  const progress = s('start.progress', { done: count, total: steps.length });
  return (
    <Stack maw={820} mx="auto">
      <PageTitle
        title={s('start.title')}
        actions={
          <ButtonLink to="/upgrades/setup" size="xs" variant="default">
            {u('title')}
          </ButtonLink>
        }
      />
      <Text size="sm" c="dimmed" mt={-8}>
        {s(next ? 'start.intro' : 'start.complete')}
      </Text>
      <Group>
        <Progress flex={1} value={(100 * count) / steps.length} aria-label={s('start.title')} />
        <Text size="sm" fw={500} role="status">
          {progress}
        </Text>
      </Group>
      {listOf(steps, true)}
      <Title order={2} size="h5" mt="sm">
        {s('start.recommended')}
      </Title>
      {listOf(laterSteps, false)}
    </Stack>
  );
};
