import { Button, Group, Progress, Stack, Text } from '@mantine/core';
import type { CustomerOverview } from '@perennial/client/client';
import { dayAt } from '@perennial/domain/time/china';
import { startOfWork } from '@perennial/features/customers/contract-year/rules/start-link';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { IconPlus } from '@tabler/icons-react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { PathLink, TextLink } from '../../../parts/links.tsx';
import { Note } from '../../../parts/note.tsx';
import { Section } from '../../../parts/section.tsx';
import { ContractBalance, CustomerBalance, RecordPayment } from '../../billing/statement/index.ts';

type Contract = CustomerOverview['contracts'][number];

const Year = ({ id, from, done, open, overdue }: Contract['years'][number]) => {
  const s = useMessages(customerMessages);
  const total = done + open + overdue;
  return (
    <div>
      <Group justify="space-between" gap={4} mb={4}>
        <TextLink to="/contract-years/$id" params={{ id }} size="sm">
          {s('year', { year: from.slice(0, 4) })}
        </TextLink>
        <Text size="xs" c="dimmed">
          {s('progress', { done, total })}
        </Text>
      </Group>
      <Progress
        size="sm"
        value={(100 * done) / Math.max(1, total)}
        aria-label={s('progress', { done, total })}
      />
    </div>
  );
};

export const Contracts = ({ id: customer, contracts }: CustomerOverview) => {
  const t = useT();
  const s = useMessages(customerMessages);
  const { link, permission } = startOfWork('contract', { customer });
  const add = useMe().can(permission) && (
    <Button
      component={PathLink}
      path={link}
      size="compact-xs"
      variant="subtle"
      leftSection={<IconPlus size={16} stroke={1.75} aria-hidden />}
    >
      {s('addContract')}
    </Button>
  );
  return (
    <Section title={t('page.contracts')} actions={add}>
      {contracts.length === 0 ? <Note>{s('none')}</Note> : null}
      {contracts.map(({ id, title, from, to, isInForce, years }) => (
        <Stack key={id} gap="sm">
          <div>
            <TextLink to="/contracts/$id" params={{ id }} size="sm" fw={500} translate="no">
              {title}
            </TextLink>
            <Text size="xs" c="dimmed">
              {from} – {to}{' '}
              {isInForce ? null : s(from > dayAt(Date.now()) ? 'startsOn' : 'notInForce', { from })}
            </Text>
          </div>
          {years.map((year) => (
            <Year key={year.id} {...year} />
          ))}
          <ContractBalance customer={customer} id={id} label={s('balance')} />
        </Stack>
      ))}
      <CustomerBalance id={customer} />
      <RecordPayment customer={customer} />
    </Section>
  );
};
