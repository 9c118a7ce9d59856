/** The service credits of a contract, with their commands. */

import { Anchor, Badge, Button, Card, Group, Stack, Text } from '@mantine/core';
import type { CreditCommandName } from '@perennial/domain/contracts/credit/rules';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { useMe } from '../../../api/me.ts';
import { useClockName, useLocale, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { useDuration } from '../../../parts/duration.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { CreditEvidence } from './evidence.tsx';
import { creditForm } from './form.ts';
import { type Credit, creditQuery, creditsQuery, useCreditCommand } from './queries.ts';

const Evidence = ({ id }: { id: string }) => {
  const t = useT();
  const { data, error } = useQuery(creditQuery(id));
  if (error) return <Failed error={error} />;
  if (!data) return <Loading />;
  return (
    <Stack gap="xs">
      <CreditEvidence credit={data} />
      {data.history.length > 0 ? (
        <Text size="sm" fw={600}>
          {t('credit.history')}
        </Text>
      ) : null}
      {data.history.map(({ at, actor, to, reason }) => (
        <Text key={`${at} ${to}`} size="sm">
          <Instant at={at} /> · {actor.name ?? actor.id} · {t(`creditState.${to}`)}{' '}
          {reason ? `· ${reason}` : ''}
        </Text>
      ))}
    </Stack>
  );
};

const CreditCard = ({ credit }: { credit: Credit }) => {
  const t = useT();
  const duration = useDuration();
  const clockName = useClockName();
  const money = useMoney();
  const give = useCreditCommand(credit.id);
  const [open, setOpen] = useState<CreditCommandName | 'evidence'>();
  const c = concessionMessages(useLocale());
  const { customer } = useMe();
  const needsSignature = open === 'waive' || (open === 'choose' && customer === undefined);
  const states = new Set([credit.state]);
  if (credit.disputedByCustomer) states.add('disputed');
  const close = (): void => setOpen(undefined);
  return (
    <Card withBorder padding="sm" component="article" aria-label={credit.id}>
      <Group justify="space-between">
        <Text fw={700}>{money(credit.amount, credit.currency)}</Text>
        <Badge variant="light" color={states.has('disputed') ? 'orange' : 'gray'} tt="none">
          {[...states].map((state) => t(`creditState.${state}`)).join(' · ')}
        </Badge>
      </Group>
      <Text size="sm">
        {credit.site === undefined ? (
          <Anchor component={Link} to={`/tickets/${credit.ticket}`} size="sm" underline="always">
            {credit.ticket}
          </Anchor>
        ) : (
          <TextLink
            to="/prevention"
            search={{ tab: 'availability', site: credit.site, period: credit.period }}
            size="sm"
            underline="always"
          >
            {credit.site}
          </TextLink>
        )}{' '}
        · {credit.period ?? credit.level} · {clockName(credit.clock)} ·{' '}
        {t('common.overdue', { time: duration(credit.overrunMs) })}
      </Text>
      <Group gap="xs" mt="xs">
        <Button size="compact-xs" variant="subtle" onClick={() => setOpen('evidence')}>
          {t('credit.basis')}
        </Button>
        {credit.next.map((name) => (
          <Button key={name} size="compact-xs" variant="default" onClick={() => setOpen(name)}>
            {t(`creditCommand.${name}`)}
          </Button>
        ))}
      </Group>
      <Dialog
        opened={open !== undefined}
        onClose={close}
        size="lg"
        title={open === undefined ? '' : open === 'evidence' ? t('credit.basis') : t(`creditCommand.${open}`)}
      >
        {open === 'evidence' ? <Evidence id={credit.id} /> : null}
        {needsSignature ? (
          <Text size="sm" mb="sm">
            {c('needed')}
          </Text>
        ) : null}
        {open === undefined || open === 'evidence' ? null : (
          <FieldsForm
            key={open}
            form={creditForm(open, t)}
            button={needsSignature ? c('request') : t(`creditCommand.${open}`)}
            send={(body, key) => give(open, body, key)}
            onDone={close}
            onBack={close}
          />
        )}
      </Dialog>
    </Card>
  );
};

export const Credits = ({ contract }: { contract: string }) => {
  const t = useT();
  const { data, error, refetch } = useQuery(creditsQuery(contract));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.length === 0) return <Empty title={t('credit.empty')}>{t('credit.emptyHint')}</Empty>;
  return (
    <Stack gap="sm">
      {data.map((credit) => (
        <CreditCard key={credit.id} credit={credit} />
      ))}
    </Stack>
  );
};
