/** A contract's opening position, and its form. */

import { Group, Text, Title } from '@mantine/core';
import type { OpeningPosition } from '@perennial/client/client';
import { openingFacts } from '@perennial/compose/opening';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { deliverableKinds } from '@perennial/domain/contracts/opening/rules';
import { openingMessages } from '@perennial/messages/contracts/opening';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { minorUnits } from '@perennial/messages/format/money';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { scaled } from '../../../parts/form/codecs.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { Failed } from '../../../parts/state.tsx';

const useFields = ({ currency, recordsFrom, isEntered }: OpeningPosition): Field[] => {
  const [t, o, y] = [useT(), useMessages(openingMessages), useMessages(yearMessages)];
  const sum = (name: 'paid' | 'balance' | 'discount' | 'invoiced'): Field => ({
    kind: 'number',
    name,
    label: o(name),
    hint: o('moneyHint', { currency }),
    codec: scaled(minorUnits(currency)),
    optional: true,
    half: true,
  });
  return [
    sum('paid'),
    sum('balance'),
    { ...sum('discount'), hint: currency },
    { ...sum('invoiced'), hint: currency },
    {
      kind: 'date',
      name: 'moneyOn',
      label: o('moneyOn'),
      optional: true,
      when: ({ paid, balance, discount, invoiced }) => Boolean(paid || balance || discount || invoiced),
    },
    {
      kind: 'rows',
      name: 'used',
      label: o('used'),
      hint: o('usedHint'),
      add: o('addUsed'),
      optional: true,
      columns: [
        {
          kind: 'pick',
          name: 'service',
          label: o('service'),
          choices: choicesOf(serviceKeys, (key) => t(`service.${key}`)),
        },
        { kind: 'number', name: 'amount', label: o('amount') },
        { kind: 'date', name: 'on', label: o('date'), optional: true },
      ],
    },
    {
      kind: 'rows',
      name: 'delivered',
      label: o('delivered'),
      add: o('addDelivered'),
      optional: true,
      columns: [
        {
          kind: 'pick',
          name: 'kind',
          label: o('service'),
          choices: choicesOf(deliverableKinds, (kind) => y(`kind.${kind}`)),
        },
        { kind: 'date', name: 'on', label: o('date') },
        { kind: 'entry', of: 'sites', name: 'site', label: t('common.site'), optional: true },
      ],
    },
    {
      kind: 'date',
      name: 'recordsFrom',
      label: o('recordsFrom'),
      hint: o('recordsFromHint', { date: recordsFrom }),
      optional: true,
    },
    {
      kind: 'line',
      name: 'reason',
      label: t('common.reason'),
      optional: isReasonOptional,
      when: () => isEntered,
    },
  ];
};

const Edit = ({ opening }: { opening: OpeningPosition }) => {
  const o = useMessages(openingMessages);
  const {
    contract: id,
    enteredRecordsFrom: recordsFrom,
    paid,
    balance,
    discount,
    invoiced,
    moneyOn,
    delivered,
  } = opening;
  const used = opening.used.map(({ unit: _, ...line }) => line);
  // The API keeps an absent field, so one that the user has emptied is sent as empty.
  const empty = {
    recordsFrom: null,
    paid: null,
    balance: null,
    discount: null,
    invoiced: null,
    used: [],
    delivered: [],
  };
  return (
    <DialogButton
      label={o('edit')}
      submit={o('save')}
      intro={<Text size="sm">{o('lead')}</Text>}
      form={bind(useFields(opening), {
        recordsFrom,
        paid,
        balance,
        discount,
        invoiced,
        moneyOn,
        used,
        delivered,
      })}
      edits={`opening/${id}`}
      send={(body, _key, ifMatch) =>
        api.put('/v1/contracts/{id}/opening', { params: { id }, ifMatch, body: { ...empty, ...body } })
      }
      changes={[]}
    />
  );
};

export const Opening = ({ id }: { id: string }) => {
  const [o, locale, { can }] = [useMessages(openingMessages), useLocale(), useMe()];
  const { data, error } = useQuery({
    queryKey: ['contract', id, 'opening'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/opening', { params: { id }, signal }),
  });
  if (!data) return error ? <Failed error={error} /> : null;
  return (
    <>
      <Group justify="space-between">
        <Title order={2} size="h5">
          {o(data.isEntered ? 'titleEntered' : 'title')}
        </Title>
        {can('contract.write') ? <Edit opening={data} /> : null}
      </Group>
      <div translate="no">
        <Facts rows={openingFacts(data, locale)} />
      </div>
    </>
  );
};
