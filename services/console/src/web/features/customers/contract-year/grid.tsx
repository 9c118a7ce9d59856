/** The services by the year's months. A cell opens its obligations and evidence. */

import { Anchor, Group, Table, Text, UnstyledButton } from '@mantine/core';
import type { ContractYear, ServiceDelivery } from '@perennial/client/client';
import { contractYearPages } from '@perennial/features/customers/contract-year/messages';
import { relevantServices } from '@perennial/features/customers/contract-year/rules/relevant';
import { promisedText, usedText, yearMessages } from '@perennial/messages/customers/contract-year';
import { readableDate, todayIn } from '@perennial/messages/format/time';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import classes from './grid.module.css';
import { allLooks, lookOf, Mark } from './parts.tsx';

/** Without `month`, the whole year. */
export type Selection = { service: ServiceDelivery['service']; month?: number | undefined };

const maxMarks = 4;

/** A month that starts within a calendar month is named by its first day. */
export const useMonthName = (): ((month: { from: string }) => string) => {
  const locale = useLocale();
  return ({ from }) => readableDate(from, from.endsWith('-01') ? 'month' : 'day', locale);
};

type CellProps = { row: ServiceDelivery; month: number; name: string; onOpen: () => void };

const Cell = ({ row, month, name, onOpen }: CellProps) => {
  const t = useT();
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const obligations = row.obligations.filter((one) => one.month === month);
  const evidence = row.evidence.filter((one) => one.month === month).length;
  if (obligations.length + evidence === 0) return null;
  const looks = allLooks.filter((look) => obligations.some((one) => lookOf(one) === look));
  const marks =
    obligations.length > maxMarks
      ? looks.map((look) => [look, look] as const)
      : obligations.map((one) => [one.id, lookOf(one)] as const);
  const states = looks.map((look) => `${y(`state.${look}`)}, `).join('');
  const label = s('cell', { service: t(`service.${row.service}`), month: name, states, evidence });
  return (
    <UnstyledButton
      className={classes.cell}
      aria-label={label}
      title={label}
      aria-haspopup="dialog"
      onClick={onOpen}
    >
      {marks.map(([key, look]) => (
        <Mark key={key} look={look} />
      ))}
      {evidence > 0 ? <span className={classes.count}>{evidence}</span> : null}
    </UnstyledButton>
  );
};

export const Legend = ({ year }: { year: ContractYear }) => {
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const used = new Set(year.services.flatMap(({ obligations }) => obligations.map(lookOf)));
  return (
    <Group gap="md">
      {allLooks
        .filter((look) => used.has(look))
        .map((look) => (
          <Group key={look} gap={4}>
            <Mark look={look} />
            <Text size="xs">{y(`state.${look}`)}</Text>
          </Group>
        ))}
      <Group gap={4}>
        <span className={classes.count} aria-hidden>
          {1}
        </span>
        <Text size="xs">{s('evidenceCount')}</Text>
      </Group>
    </Group>
  );
};

export const YearGrid = ({
  year,
  onOpen,
}: {
  year: ContractYear;
  onOpen: (selection: Selection) => void;
}) => {
  const t = useT();
  const s = useMessages(contractYearPages);
  const y = useMessages(yearMessages);
  const monthName = useMonthName();
  const today = todayIn(year.timeZone);
  const current = ({ from, to }: ContractYear['months'][number]) =>
    from <= today && today <= to ? '' : undefined;
  return (
    <Table.ScrollContainer minWidth={1_000} type="native" tabIndex={0}>
      <Table fz="sm" verticalSpacing={4} className={classes.grid}>
        <Table.Thead>
          <Table.Tr>
            <Table.Th>{s('service')}</Table.Th>
            <Table.Th className={classes.amount}>{y('promised')}</Table.Th>
            <Table.Th className={classes.amount}>{y('used')}</Table.Th>
            {year.months.map((month) => (
              <Table.Th key={month.from} className={classes.month} data-current={current(month)}>
                <time dateTime={month.from} translate="no">
                  {monthName(month)}
                </time>
              </Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {relevantServices(year.services).map((row) => (
            <Table.Tr key={row.service}>
              <Table.Th scope="row">
                <Anchor
                  component="button"
                  size="sm"
                  ta="start"
                  c="var(--mantine-color-text)"
                  aria-haspopup="dialog"
                  onClick={() => onOpen(row)}
                >
                  {t(`service.${row.service}`)}
                </Anchor>
              </Table.Th>
              <Table.Td c={row.promised ? undefined : 'dimmed'}>{promisedText(y, row)}</Table.Td>
              <Table.Td>{usedText(y, row)}</Table.Td>
              {year.months.map((range, month) => (
                <Table.Td key={range.from} className={classes.month} data-current={current(range)}>
                  <Cell
                    row={row}
                    month={month}
                    name={monthName(range)}
                    onOpen={() => onOpen({ service: row.service, month })}
                  />
                </Table.Td>
              ))}
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
