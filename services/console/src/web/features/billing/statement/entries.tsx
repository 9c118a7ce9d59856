import { periodText } from '@perennial/compose/period';
import type { Posting } from '@perennial/domain/billing/ledger/schema';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { itemText } from '@perennial/features/billing/statement/report/lines';
import { useNameOf } from '../../../api/directory.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { DataTable } from '../../../parts/data-table.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useMoney } from '../../../parts/money.ts';

export const Entries = ({
  entries,
  error,
}: {
  entries: readonly Posting[] | undefined;
  error?: Error | null;
}) => {
  const [a, money, nameOf, locale] = [useMessages(accountMessages), useMoney(), useNameOf(), useLocale()];
  return (
    <DataTable
      query={{ data: entries && { items: entries.map((one, i) => ({ ...one, seq: i + 1 })) }, error }}
      keyOf={({ seq }) => String(seq)}
      none={a('noEntries')}
      minWidth={860}
      columns={[
        [a('number'), ({ seq }) => seq],
        [a('amount'), ({ amount, currency }) => money(amount, currency)],
        [a('date'), ({ date }) => date],
        [a('item'), (one) => itemText(one, locale)],
        [
          a('evidence'),
          ({ id, about }) =>
            /^(fee|tax)\/\d/.test(id) ? periodText(about, locale) : nameOf('contracts', about),
        ],
        [
          a('contract'),
          ({ contract: id }) => (
            <TextLink to="/statements/$id" params={{ id }} size="sm" translate="no">
              {nameOf('contracts', id)}
            </TextLink>
          ),
        ],
      ]}
    />
  );
};
