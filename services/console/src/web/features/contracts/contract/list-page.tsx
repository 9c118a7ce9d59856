/** The list of contracts. */

import { Badge, Stack } from '@mantine/core';
import { localTitle } from '@perennial/messages/format/name';
import { todayIn } from '@perennial/messages/format/time';
import { IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useT } from '../../../i18n/hooks.ts';
import type { Column } from '../../../parts/data-table.tsx';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { ButtonLink, TextLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';
import { PageTitle } from '../../../parts/page-title.tsx';
import { PlanButtons } from './plans/buttons.tsx';
import { PendingTermsNotice } from './plans/enter-terms.tsx';
import { type Contract, contractsQuery } from './queries.ts';

const colors = { upcoming: 'blue', current: 'teal', ended: 'gray' };

const stateOf = ({ from, to, timeZone }: Contract): keyof typeof colors => {
  const today = todayIn(timeZone);
  return today < from ? 'upcoming' : today <= to ? 'current' : 'ended';
};

export const ContractsPage = () => {
  const [t, locale, nameOf, money] = [useT(), useLocale(), useNameOf(), useMoney()];
  const { can } = useMe();
  const titleOf = (one: Contract): string => localTitle(one, locale) ?? nameOf('contracts', one.id) ?? one.id;
  const fee: Column<Contract> = [
    t('contract.fee'),
    ({ annualFee }) => annualFee && <span data-whole>{money(annualFee.amount, annualFee.currency)}</span>,
  ];
  return (
    <Stack>
      <PageTitle title={t('page.contracts')} actions={can('contract.write') ? <PlanButtons /> : undefined} />
      {can('contract.write') ? <PendingTermsNotice /> : null}
      <FilteredTable
        query={useQuery({ ...contractsQuery, select: (items) => ({ items }) })}
        keyOf={({ id }) => id}
        textOf={(one) => [one.id, one.title, one.titleZh, nameOf('customers', one.customer)]}
        none={t('common.noContracts')}
        how={t('contract.emptyHint')}
        actions={
          can('contract.write') ? (
            <ButtonLink to="/contracts/new" size="xs" leftSection={<IconPlus size={16} stroke={1.75} />}>
              {t('contract.new')}
            </ButtonLink>
          ) : null
        }
        columns={[
          [
            t('common.name'),
            (one) => (
              <TextLink to="/contracts/$id" params={{ id: one.id }} size="sm" fw={500} data-row>
                {titleOf(one)}
              </TextLink>
            ),
          ],
          [t('common.customer'), ({ customer }) => nameOf('customers', customer)],
          [
            t('common.state'),
            (one) => (
              <Badge variant="light" color={colors[stateOf(one)]}>
                {t(`contract.${stateOf(one)}`)}
              </Badge>
            ),
          ],
          [
            t('contract.term'),
            ({ from, to }) => (
              <span data-whole>
                {from} – {to}
              </span>
            ),
          ],
          ...(can('account.read') ? [fee] : []),
        ]}
      />
    </Stack>
  );
};
