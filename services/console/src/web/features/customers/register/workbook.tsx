/** Imports a workbook of customers, and shows what it makes of each. */

import { Badge, Button, Table, Text } from '@mantine/core';
import type { ImportedCustomer } from '@perennial/client/client';
import {
  importedFieldName,
  onboardingMessages,
  workbookTemplate,
} from '@perennial/messages/customers/onboarding';
import { IconDownload } from '@tabler/icons-react';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { download } from '../../../parts/download.ts';
import { useMoney } from '../../../parts/money.ts';
import { FileImport, type Upload } from './file-import.tsx';
import { isOpenQuestion } from './open-questions.tsx';
import { usePlanChoices } from './plan-contract.ts';
import { type ImportResult, importRegister } from './queries.ts';
import { RegisterResult } from './result.tsx';

type Contract = ImportedCustomer['contracts'][number];

const colors = { created: 'teal', updated: 'blue', unchanged: 'gray' };

const Customers = ({ customers }: { customers: ImportedCustomer[] }) => {
  const [t, o, money, plans] = [useT(), useMessages(onboardingMessages), useMoney(), usePlanChoices()];
  const names = new Intl.ListFormat(useLocale(), { style: 'narrow' });
  const sum = (amount: number | undefined, { currency }: Contract) =>
    amount === undefined ? '–' : money(amount, currency);
  const ofContract = [
    ({ from, to }: Contract) => `${from} – ${to}`,
    ({ plan }: Contract) => plans.find(({ value }) => value === plan)?.label ?? '–',
    (one: Contract) => sum(one.annualFee, one),
    (one: Contract) =>
      one.balance === undefined ? sum(one.paid, one) : `${o('field.balance')} ${sum(one.balance, one)}`,
    (one: Contract) => sum(one.invoiced, one),
  ];
  const all = customers.flatMap(({ contracts }) => contracts);
  const total = (currency: string, field: 'annualFee' | 'paid'): string =>
    money(
      all.reduce((n, one) => n + (one.currency === currency ? (one[field] ?? 0) : 0), 0),
      currency,
    );
  return (
    <>
      <Table.ScrollContainer
        minWidth={900}
        maxHeight={360}
        scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}
      >
        <Table
          fz="sm"
          stickyHeader
          data={{
            head: [
              t('common.customer'),
              o('outcome'),
              o('field.sites'),
              o('field.contacts'),
              o('owner'),
              o('term'),
              o('field.plan'),
              o('field.annualFee'),
              o('field.paid'),
              o('field.invoiced'),
            ],
            body: customers.map(({ name, outcome, sites, contacts, owners, contracts }) => [
              name,
              <Badge key="outcome" variant="light" miw="max-content" color={colors[outcome]}>
                {o(`outcome.${outcome}`)}
              </Badge>,
              ...[sites, contacts, owners].map((list) => names.format(list)),
              ...ofContract.map((textOf) =>
                contracts.map((one) => (
                  <div key={one.id} style={{ whiteSpace: 'nowrap' }}>
                    {textOf(one)}
                  </div>
                )),
              ),
            ]),
          }}
        />
      </Table.ScrollContainer>
      {[...new Set(all.map(({ currency }) => currency))].map((currency) => (
        <Text key={currency} size="sm" ta="right">
          {o('totals', { fee: total(currency, 'annualFee'), paid: total(currency, 'paid') })}
        </Text>
      ))}
    </>
  );
};

const Result = ({ customers = [], changes = [], ...result }: ImportResult) => {
  const locale = useLocale();
  const nameOf = new Map(
    customers.flatMap(({ id, name, contracts }) => [
      [id, name] as const,
      ...contracts.map((one) => [one.id, `${name} ${one.from.slice(0, 4)}`] as const),
    ]),
  );
  const plain = (value: unknown) =>
    Array.isArray(value)
      ? value.map((one) => (typeof one === 'object' ? Object.values(one).join(' ') : one)).join('; ')
      : value;
  const named = changes.map((one) => ({
    id: nameOf.get(one.id) ?? one.id,
    field: importedFieldName(locale, one.field),
    old: plain(one.old),
    new: plain(one.new),
  }));
  return (
    <>
      <RegisterResult
        result={{
          ...result,
          changes: named,
          warnings: result.warnings?.filter((one) => !isOpenQuestion(one)),
        }}
      />
      <Customers customers={customers} />
    </>
  );
};

export const WorkbookImport = ({ initially }: { initially?: Upload }) => {
  const [o, locale] = [useMessages(onboardingMessages), useLocale()];
  return (
    <FileImport
      initially={initially}
      send={({ file, options }, dryRun) =>
        importRegister(
          { register: 'customers', file, options: { ...options, workbook: 'true' } },
          dryRun ? undefined : o('reason', { name: file.name }),
        )
      }
      questionsOf={({ warnings = [] }) => warnings.filter(isOpenQuestion)}
      render={(result) => <Result {...result} />}
      actions={
        <Button
          size="xs"
          variant="subtle"
          ml="auto"
          leftSection={<IconDownload size={16} stroke={1.75} />}
          onClick={() => download(o('template.name'), workbookTemplate(locale, Date.now()), 'text/csv')}
        >
          {o('template')}
        </Button>
      }
    />
  );
};
