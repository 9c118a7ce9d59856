import { Button, Group, Select, Stack, Text, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import type { CustomerHealth } from '@perennial/client/client';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import {
  grades,
  type Signal,
  type SignalName,
  signalNames,
} from '@perennial/features/customers/customer/rules';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { IconSearch } from '@tabler/icons-react';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { useInstant } from '../../../parts/instant.tsx';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { maxTextLength, someOf } from '../../../parts/search.ts';
import { Failed } from '../../../parts/state.tsx';
import { useMoneyColumns } from '../../billing/statement/index.ts';
import { AddCustomer } from '../register/index.ts';
import { GradeBadge, SignalValue } from './health.tsx';
import { HeldNotice } from './held.tsx';

const { useSearch, useNavigate } = getRouteApi('/customers');

const hasData = (name: SignalName, { value, grade }: Signal): boolean =>
  grade === 'risk' || (name === 'late' ? Boolean(value) : value !== undefined);

export const CustomersPage = () => {
  const t = useT();
  const s = useMessages(customerMessages);
  const o = useMessages(onboardingMessages);
  const { can } = useMe();
  const instant = useInstant();
  const navigate = useNavigate();
  const [grade] = someOf(grades, useSearch().grade);
  const [typed, setTyped] = useState('');
  const [q] = useDebouncedValue(typed, 150);
  const [limit, setLimit] = useState(50);
  const query = useQuery({
    queryKey: ['customers', q, grade, limit],
    queryFn: ({ signal }) => api.get('/v1/customers', { query: { q, grade, limit }, signal }),
    placeholderData: keepPreviousData,
    staleTime: 0,
  });
  const money = useMoneyColumns();
  const measured = signalNames.filter((name) =>
    query.data?.items.some(({ signals }) => hasData(name, signals[name])),
  );
  const columns: Column<CustomerHealth>[] = [
    [
      t('common.customer'),
      ({ id, name }) => (
        <TextLink to="/customers/$id" params={{ id }} size="sm" fw={500} translate="no" data-row>
          {name}
        </TextLink>
      ),
    ],
    [s('health'), (one) => <GradeBadge {...one} />],
    ...money.columns,
    ...measured.map(
      (name): Column<CustomerHealth> => [
        s(`signal.${name}`),
        ({ signals }) => <SignalValue name={name} signal={signals[name]} />,
      ],
    ),
  ];
  return (
    <Stack>
      <PageTitle
        title={t('page.customers')}
        actions={
          can('register.write') ? (
            <>
              <ButtonLink size="xs" variant="default" to="/customer-import">
                {o('title')}
              </ButtonLink>
              <AddCustomer />
            </>
          ) : undefined
        }
      />
      <HeldNotice />
      {money.error ? <Failed error={money.error} /> : null}
      <Group gap="xs">
        <TextInput
          size="xs"
          w={220}
          aria-label={s('find')}
          placeholder={s('find')}
          maxLength={maxTextLength}
          leftSection={<IconSearch size={14} aria-hidden />}
          value={typed}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        <Select
          size="xs"
          w={150}
          aria-label={s('health')}
          placeholder={s('health')}
          value={grade ?? null}
          data={grades.map((value) => ({ value, label: s(`grade.${value}`) }))}
          onChange={(value) => void navigate({ search: { grade: value ?? undefined }, replace: true })}
        />
        <Text size="xs" c="dimmed" ml="auto">
          {query.data && s('asOf', { when: instant(query.data.asOf) })}
        </Text>
      </Group>
      <DataTable query={query} keyOf={({ id }) => id} columns={columns} none={s('empty')} minWidth={860} />
      {(query.data?.total ?? 0) > limit ? (
        <Button variant="default" onClick={() => setLimit(limit + 200)}>
          {s('more')}
        </Button>
      ) : null}
    </Stack>
  );
};
