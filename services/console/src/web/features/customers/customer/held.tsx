/** The imported customers who are not notified yet, and their release. */
import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import type { HeldCustomer, ReleasedCustomer } from '@perennial/client/client';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { FormDialog } from '../../../parts/form/dialog-button.tsx';
import { type Field, given } from '../../../parts/form/fields.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { Section } from '../../../parts/section.tsx';
import { useRegisterContext } from '../register/index.ts';

const useHeld = () =>
  useQuery({
    queryKey: ['held-customers'],
    queryFn: ({ signal }) => api.get('/v1/held-customers', { signal }),
    staleTime: 0,
  });

const Released = ({ items }: { items: ReleasedCustomer[] }) => {
  const o = useMessages(onboardingMessages);
  const owners = items.flatMap((customer) => customer.owners.map((owner) => ({ ...owner, customer })));
  const others = owners.filter(({ outcome }) => outcome !== 'invited' && outcome !== 'byMail');
  const sum = (count: 'sent' | 'kept'): number => items.reduce((n, one) => n + one[count], 0);
  return (
    <Stack gap="xs">
      <Alert role="status">
        {o('released', {
          count: items.length,
          invited: owners.filter(({ outcome }) => outcome === 'invited').length,
          sent: sum('sent'),
          kept: sum('kept'),
        })}
      </Alert>
      {others.map(({ id, name, customer, outcome }) => (
        <Text key={id} size="sm">
          {[customer.name, name, o(`owner.${outcome}`)].join(' · ')}
        </Text>
      ))}
    </Stack>
  );
};

const ownersText = ({ owners }: HeldCustomer): string =>
  owners.map(({ name, email = '' }) => `${name} ${email}`).join(', ');

const ReleaseDialog = ({ chosen, onClose }: { chosen: HeldCustomer[]; onClose: () => void }) => {
  const { t, s } = useRegisterContext();
  const o = useMessages(onboardingMessages);
  const { can, confirmByMail } = useMe();
  const only = chosen.length === 1 ? chosen[0] : undefined;
  const invitation: Field = can('person.manage')
    ? {
        kind: 'flag',
        name: 'invite',
        label: o('inviteOwners'),
        hint: only && ownersText(only),
        initially: 'true',
      }
    : { kind: 'note', name: 'admin', label: o('adminInvites'), warns: true };
  return (
    <FormDialog
      opened={chosen.length > 0}
      onClose={onClose}
      label={o('release')}
      title={only?.name ?? o('releaseAll')}
      intro={<Text size="sm">{o('releaseHint')}</Text>}
      form={{
        fields: [
          ...(confirmByMail ? [] : [invitation]),
          {
            kind: 'date',
            name: 'ownersTrainedOn',
            label: s('training.signingPassed'),
            hint: s('training.required'),
            when: ({ invite }) => invite === 'true',
          },
          { kind: 'line', name: 'reason', label: t('common.reason'), initially: o('releaseReason') },
        ],
        bodyOf: (values) => ({
          customers: chosen.map(({ id }) => id),
          reason: values.reason,
          ...(values.invite === 'true' && given(values, 'ownersTrainedOn')),
        }),
      }}
      send={(body) => postForm('/v1/held-customers/release', { body })}
      answer={({ items }) => <Released items={items} />}
      changes={[]}
    />
  );
};

/** Of one customer, or else of all. */
export const HeldNotice = ({ customer }: { customer?: string }) => {
  const o = useMessages(onboardingMessages);
  const mayRelease = useMe().can('register.write');
  const held = useHeld().data?.items.filter(({ id }) => id === (customer ?? id)) ?? [];
  const [chosen, setChosen] = useState<HeldCustomer[]>([]);
  const action = customer ? (
    <Button size="xs" variant="default" onClick={() => setChosen(held)}>
      {o('release')}
    </Button>
  ) : (
    <ButtonLink size="xs" variant="default" to="/customer-import">
      {o('release')}
    </ButtonLink>
  );
  return (
    <>
      {held.length === 0 ? null : (
        <Alert color="yellow" role="note">
          <Group justify="space-between">
            {customer ? o('heldOne') : o('heldSome', { count: held.length })}
            {mayRelease ? action : null}
          </Group>
        </Alert>
      )}
      <ReleaseDialog chosen={chosen} onClose={() => setChosen([])} />
    </>
  );
};

export const HeldCustomers = () => {
  const { t } = useRegisterContext();
  const o = useMessages(onboardingMessages);
  const query = useHeld();
  const all = query.data?.items ?? [];
  const [chosen, setChosen] = useState<HeldCustomer[]>([]);
  return (
    <Section
      title={o('held')}
      actions={
        all.length > 0 && (
          <Button size="xs" onClick={() => setChosen(all)}>
            {o('releaseAll')}
          </Button>
        )
      }
    >
      <Text size="sm" c="dimmed">
        {o('heldHint')}
      </Text>
      <DataTable
        query={query}
        keyOf={({ id }) => id}
        none={o('heldNone')}
        columns={[
          [t('common.customer'), ({ name }) => name],
          [o('owner'), ownersText],
          [o('heldMessages'), ({ messages }) => messages],
          [
            t('common.actions'),
            (one) => (
              <Button size="compact-xs" variant="subtle" onClick={() => setChosen([one])}>
                {o('release')}
              </Button>
            ),
          ],
        ]}
      />
      <ReleaseDialog chosen={chosen} onClose={() => setChosen([])} />
    </Section>
  );
};
