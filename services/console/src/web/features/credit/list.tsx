/** What broken promises cost, with what each sum rests on, and the steps a reader may take about it. */
import { Anchor, Badge, Button, Card, Group, Stack, Text } from '@mantine/core';
import type { CreditCommandName } from '@perennial/domain/credit/rules';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { Dialog } from '../../parts/dialog.tsx';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { FieldsForm } from '../../parts/form/form.tsx';
import { Instant } from '../../parts/instant.tsx';
import { useMoney } from '../../parts/money.ts';
import { Empty, Failed, Loading } from '../../parts/state.tsx';
import { useClockName } from '../../words/clocks.ts';
import { creditCommandWords, creditStateWords } from '../../words/contract.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { type Credit, creditQuery, creditsQuery, useCreditCommand } from '../contract/queries.ts';
import { CreditEvidence } from './evidence.tsx';
import { creditForm, creditFormWords } from './form.ts';

const said = words({
  none: ['没有服务抵扣', 'No credits'],
  kept: ['承诺均已履行，或尚未到期。', 'Every promise was kept, or is not due yet.'],
  over: [(time: string) => `超时 ${time}`, (time: string) => `over by ${time}`],
  evidence: ['依据', 'What it rests on'],
  history: ['经过', 'What became of it'],
});

const Evidence = ({ id }: { id: string }) => {
  const w = useWords(said);
  const states = useWords(creditStateWords);
  const { data, error } = useQuery(creditQuery(id));
  if (error) return <Failed error={error} />;
  if (!data) return <Loading />;
  return (
    <Stack gap="xs">
      <CreditEvidence credit={data} />
      {data.history.length > 0 ? (
        <Text size="sm" fw={600}>
          {w.history}
        </Text>
      ) : null}
      {data.history.map(({ at, actor, to, reason }) => (
        <Text key={`${at} ${to}`} size="sm">
          <Instant at={at} /> · {actor.name ?? actor.id} · {states[to]} {reason ? `· ${reason}` : ''}
        </Text>
      ))}
    </Stack>
  );
};

const CreditCard = ({ credit }: { credit: Credit }) => {
  const w = useWords(said);
  const states = useWords(creditStateWords);
  const commands = useWords(creditCommandWords);
  const say = useWords(creditFormWords);
  const time = useWords(durationWords);
  const clockName = useClockName();
  const money = useMoney();
  const give = useCreditCommand(credit.id);
  const [open, setOpen] = useState<CreditCommandName | 'evidence'>();
  const close = (): void => setOpen(undefined);
  return (
    <Card withBorder padding="sm" component="article" aria-label={credit.id}>
      <Group justify="space-between">
        <Text fw={700}>{money(credit.amount, credit.currency)}</Text>
        <Badge variant="light" color={credit.state === 'disputed' ? 'orange' : 'gray'} tt="none">
          {states[credit.state]}
        </Badge>
      </Group>
      <Text size="sm">
        <Anchor component={Link} to={`/tickets/${credit.ticket}`} size="sm">
          {credit.ticket}
        </Anchor>{' '}
        · {credit.level} · {clockName(credit.clock)} · {w.over(sayDuration(credit.overrunMs, time))}
      </Text>
      <Group gap="xs" mt="xs">
        <Button size="compact-xs" variant="subtle" onClick={() => setOpen('evidence')}>
          {w.evidence}
        </Button>
        {credit.next.map((name) => (
          <Button key={name} size="compact-xs" variant="default" onClick={() => setOpen(name)}>
            {commands[name]}
          </Button>
        ))}
      </Group>
      <Dialog
        opened={open !== undefined}
        onClose={close}
        size="lg"
        title={open === undefined ? '' : open === 'evidence' ? w.evidence : commands[open]}
      >
        {open === 'evidence' ? <Evidence id={credit.id} /> : null}
        {open === undefined || open === 'evidence' ? null : (
          <FieldsForm
            key={open}
            form={creditForm(open, say)}
            button={commands[open]}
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
  const w = useWords(said);
  const { data, error, refetch } = useQuery(creditsQuery(contract));
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  if (!data) return <Loading />;
  if (data.length === 0) return <Empty title={w.none}>{w.kept}</Empty>;
  return (
    <Stack gap="sm">
      {data.map((credit) => (
        <CreditCard key={credit.id} credit={credit} />
      ))}
    </Stack>
  );
};
