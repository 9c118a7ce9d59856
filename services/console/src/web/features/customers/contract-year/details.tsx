/** The obligations and evidence of one service, in one month or in the whole year. */
import { Anchor, Badge, Button, Group, Paper, Stack, Text } from '@mantine/core';
import type { ContractYear, Obligation, ServiceDelivery, YearEvidence } from '@perennial/client/client';
import { contractYearPages } from '@perennial/features/customers/contract-year/messages';
import { isPending } from '@perennial/features/customers/contract-year/rules';
import { startOfObligation } from '@perennial/features/customers/contract-year/rules/start-link';
import { promisedText, usedText, yearMessages } from '@perennial/messages/customers/contract-year';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocalized, useMessages } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { PathLink } from '../../../parts/links.tsx';
import { Section } from '../../../parts/report-table.tsx';
import { lookOf, StateBadge } from './parts.tsx';

export const useOwnerName = ({ owners }: ContractYear): ((obligation: Obligation) => string) => {
  const y = useMessages(yearMessages);
  return ({ owner }) => owners.find(({ id }) => id === owner)?.name ?? owner ?? y('leads');
};

const Piece = ({ piece: { link, title, at, basis, demo } }: { piece: YearEvidence }) => {
  const y = useMessages(yearMessages);
  const localized = useLocalized();
  return (
    <div>
      <Anchor size="sm" component={PathLink} path={link} translate="no" style={{ overflowWrap: 'anywhere' }}>
        {localized(title)}
      </Anchor>
      <Text size="xs" c="dimmed">
        <Instant at={at} /> · {y(`basis.${basis}`)}
        {demo ? ` · ${y('demo')}` : null}
      </Text>
    </div>
  );
};

export const StartButton = ({ year, obligation }: { year: ContractYear; obligation: Obligation }) => {
  const s = useMessages(contractYearPages);
  const { can, customer } = useMe();
  const { link, permission } = startOfObligation(year, obligation);
  if (customer !== undefined || !isPending(obligation) || !can(permission)) return null;
  return (
    <Button component={PathLink} path={link} size="compact-xs" variant="default" w="fit-content">
      {s('start')}
    </Button>
  );
};

const ObligationCard = ({ year, obligation }: { year: ContractYear; obligation: Obligation }) => {
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const nameOf = useNameOf();
  const ownerName = useOwnerName(year);
  const { kind, site, dueOn, state, evidence, observed, escalatedAt } = obligation;
  const hint = state === 'untracked' ? s('untrackedHint') : s('needs', { what: y(`needs.${kind}`) });
  return (
    <Paper withBorder p="sm">
      <Stack gap={4}>
        <Group justify="space-between" gap="xs">
          <Text size="sm" fw={550}>
            {y(`kind.${kind}`)} <span translate="no">{nameOf('sites', site)}</span>
          </Text>
          <Group gap={4}>
            {escalatedAt ? <Badge variant="default">{s('escalated')}</Badge> : null}
            <StateBadge look={lookOf(obligation)} />
          </Group>
        </Group>
        <Text size="xs" c="dimmed">
          {s('dueOn', { date: dueOn })} · <span translate="no">{ownerName(obligation)}</span>
        </Text>
        {evidence ? (
          <Piece piece={evidence} />
        ) : (
          <Text size="sm">{observed && state === 'open' ? `${s('observed')} ${hint}` : hint}</Text>
        )}
        <StartButton year={year} obligation={obligation} />
      </Stack>
    </Paper>
  );
};

type Props = { year: ContractYear; row: ServiceDelivery; month: number | undefined };

export const Details = ({ year, row, month }: Props) => {
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const isShown = (one: { month: number }): boolean => one.month === (month ?? one.month);
  const [obligations, evidence] = [row.obligations.filter(isShown), row.evidence.filter(isShown)];
  const none = (text: string) => (
    <Text size="sm" c="dimmed">
      {text}
    </Text>
  );
  return (
    <Stack gap="lg">
      {month === undefined && row.unit ? (
        <Text size="sm">
          {s('use', { used: usedText(y, row), promised: promisedText(y, row) })}
          {row.billed > 0 ? ` · ${s('billed', { amount: usedText(y, { ...row, used: row.billed }) })}` : null}
        </Text>
      ) : null}
      <Section title={s('obligations')}>
        {obligations.length === 0
          ? none(s('noObligations'))
          : obligations.map((one) => <ObligationCard key={one.id} year={year} obligation={one} />)}
      </Section>
      <Section title={y('evidence')}>
        {evidence.length === 0
          ? none(s('noEvidence'))
          : evidence.map((piece) => <Piece key={piece.id} piece={piece} />)}
      </Section>
    </Stack>
  );
};
