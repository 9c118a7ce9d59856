/** The SLA targets of each level, by SLA phase. */

import { Badge, Group, Stack, Table, Text, Title } from '@mantine/core';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { contractTermsMessages } from '@perennial/messages/contracts/contract-terms';
import { localName } from '@perennial/messages/format/name';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useClockName, useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { LevelBadge } from '../../../parts/level-badge.tsx';
import type { Contract } from './queries.ts';

type Levels = Contract['levels'];

/** Leaves out the vendor's internal targets (OLAs). */
export const Promises = ({ of }: { of: Partial<Levels> }) => {
  const t = useT();
  const duration = useDuration();
  const clockName = useClockName();
  return (
    <Table fz="sm" verticalSpacing={4}>
      <Table.Tbody>
        {levels.flatMap((level) => {
          const clocks = of[level]?.clocks.filter(({ kind }) => kind === 'sla') ?? [];
          return clocks.map(({ name, target }) => (
            <Table.Tr key={`${level} ${name}`}>
              <Table.Td w={60}>
                <LevelBadge level={level} />
              </Table.Td>
              <Table.Td>{clockName(name)}</Table.Td>
              <Table.Td ta="end">
                {target.ms !== undefined
                  ? duration(target.ms)
                  : t('contract.workingDays', { n: target.workingDays ?? 0 })}
              </Table.Td>
            </Table.Tr>
          ));
        })}
      </Table.Tbody>
    </Table>
  );
};

const AgreedTargets = ({
  contract: { phases = [], levels: base },
  today,
}: {
  contract: Contract;
  today: string;
}) => {
  const t = useT();
  const nameOf = useNameOf();
  const locale = useLocale();
  return (
    <Stack>
      {phases.map(({ name, nameZh, from, to, modules, levels: promised }) => (
        <div key={name}>
          <Group gap="xs">
            <Title order={3} size="h6" translate="no">
              {localName({ name, nameZh }, locale)}
            </Title>
            {from <= today && today <= to ? (
              <Badge size="sm" variant="light" color="teal" tt="none">
                {t('contract.currentPhase')}
              </Badge>
            ) : null}
          </Group>
          <Text size="xs" c="dimmed">
            {from} – {to} ·{' '}
            {modules === 'all'
              ? t('contract.allModules')
              : modules.map((id) => nameOf('modules', id)).join(', ')}
          </Text>
          <Promises of={promised} />
        </div>
      ))}
      <div>
        <Title order={3} size="h6">
          {t('contract.defaultTargets')}
        </Title>
        <Promises of={base} />
      </div>
    </Stack>
  );
};

/** Customers do not see the vendor's own targets here, where they would read as terms of the contract. */
export const Stages = ({ contract, today }: { contract: Contract; today: string }) => {
  const [c, { customer }] = [useMessages(contractTermsMessages), useMe()];
  const hasSla = isEntered(contract, 'sla');
  return (
    <Stack gap="xs">
      {hasSla ? <AgreedTargets contract={contract} today={today} /> : <Text size="sm">{c('noSla')}</Text>}
      {hasSla || customer ? null : <Promises of={contract.levels} />}
    </Stack>
  );
};
