/** The vendor's price for a customization, training or visit. */
import { Group, Text } from '@mantine/core';
import type { WorkPrice } from '@perennial/client/client';
import { includes } from '@perennial/domain/time/dates';
import { accountMessages, priceText } from '@perennial/features/billing/statement/messages';
import { minorUnits } from '@perennial/messages/format/money';
import { todayIn } from '@perennial/messages/format/time';
import { useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { scaled } from '../../../parts/form/codecs.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { NamedField } from '../../../parts/form/fields.ts';
import { Note } from '../../../parts/note.tsx';
import { Failed } from '../../../parts/state.tsx';
import { contractsQuery } from '../../contracts/contract/index.ts';

/** Send `currency` with the price, so that the server refuses it if it would charge another. */
export const usePriceField = (
  customer: string | undefined,
  site?: string,
): { field: NamedField<'price'>; currency: string } => {
  const a = useMessages(accountMessages);
  const own = (useQuery(contractsQuery).data ?? [])
    .filter((one) => one.customer === customer)
    .sort((x, y) => y.from.localeCompare(x.from));
  const running = own.filter((one) => includes(one, todayIn(one.timeZone)));
  const { annualFee, tax } =
    running.find(({ sites }) => site && sites?.includes(site)) ??
    running.find(({ sites }) => !sites) ??
    own[0] ??
    {};
  const currency = annualFee?.currency ?? 'CNY';
  const hint = [a('priceHint'), tax && a('priceTax', { percent: tax.milliPct / 1_000 })]
    .filter(Boolean)
    .join(' ');
  return {
    currency,
    field: {
      kind: 'number',
      name: 'price',
      label: a('priceIn', { currency }),
      hint,
      codec: scaled(minorUnits(currency)),
      optional: true,
    },
  };
};

type Work = {
  of: 'visits' | 'training-sessions' | 'held-trainings';
  no: string;
  customer: string;
  site?: string;
};

export const SetPrice = ({ of, no, customer, site, price }: Work & Pick<WorkPrice, 'price'>) => {
  const [a, { field, currency }] = [useMessages(accountMessages), usePriceField(customer, site)];
  const send = (body: { price?: unknown }) =>
    of === 'visits'
      ? postForm('/v1/visits/{id}/price', { params: { id: no }, body })
      : postForm(`/v1/${of}/{no}/price`, { params: { no }, body });
  return (
    <DialogButton
      label={a('setPrice')}
      draftName={no}
      form={bind([{ ...field, optional: false }], { price, currency })}
      send={send}
      changes={[]}
    />
  );
};

export const Price = ({ isDone, ...work }: Work & { isDone: boolean }) => {
  const [a, locale, { can }] = [useMessages(accountMessages), useLocale(), useMe()];
  const { of, no } = work;
  const { data, error } = useQuery({
    queryKey: ['price', no],
    queryFn: ({ signal }) =>
      of === 'visits'
        ? api.get('/v1/visits/{id}/price', { params: { id: no }, signal })
        : api.get(`/v1/${of}/{no}/price`, { params: { no }, signal }),
    enabled: isDone && can('credit.read'),
    staleTime: 0,
  });
  if (error) return <Failed error={error} />;
  if (data?.price === undefined && !can('price.write')) return null;
  if (!data) return isDone ? null : <Note>{a('priceLater')}</Note>;
  return (
    <Group gap="xs">
      <Text size="sm">{a('labelled', { label: a('price'), text: priceText(data, locale) })}</Text>
      {can('price.write') ? <SetPrice {...work} price={data.price} /> : null}
    </Group>
  );
};
