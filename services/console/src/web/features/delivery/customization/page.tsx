import { Alert, Stack, Text } from '@mantine/core';
import type { Customization } from '@perennial/client/client';
import { accountMessages, priceText } from '@perennial/features/billing/statement/messages';
import {
  agreementText,
  customizationMessages,
  customizationPages,
} from '@perennial/features/delivery/customization/messages';
import {
  agreementChannels,
  type CustomizationStep,
  mayTake,
} from '@perennial/features/delivery/customization/rules';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { api, background, postDynamicForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { usePriceField } from '../../billing/statement/index.ts';
import { CustomizationState } from './badge.tsx';

const { useParams } = getRouteApi('/customizations/$no');

const Steps = ({ record: { no, state, customer, site, estimate } }: { record: Customization }) => {
  const s = useMessages(customizationPages);
  const r = useMessages(customizationMessages);
  const { field: price, currency } = usePriceField(customer, site);
  const via: Field = {
    kind: 'pick',
    name: 'via',
    label: s('agreedVia'),
    choices: choicesOf(agreementChannels, (one) => r(`via.${one}`)),
    half: true,
  };
  const name: Field = { kind: 'line', name: 'name', label: s('agreedName'), optional: true, half: true };
  const agreed: Field[] = [
    { ...via, name: 'agreed.via', hint: s('agreedVia.hint'), optional: true },
    { ...name, name: 'agreed.name', when: (values) => Boolean(values['agreed.via']) },
  ];
  const { hours, dueOn, note, product } = estimate ?? {};
  const last = { hours, dueOn, note, product, price: estimate?.price, currency };
  const fields: Record<CustomizationStep, Field[]> = {
    agree: [via, name],
    estimate: [
      price,
      {
        kind: 'number',
        name: 'hours',
        label: s('hours'),
        hint: s('hoursOrPrice'),
        optional: true,
        half: true,
      },
      { kind: 'date', name: 'dueOn', label: s('deliverBy'), half: true },

      { kind: 'text', name: 'note', label: s('scope') },
      { kind: 'line', name: 'product', label: s('product'), hint: s('product.hint'), optional: true },
      ...agreed,
    ],
    deliver: [
      { kind: 'text', name: 'note', label: s('delivered') },
      { kind: 'number', name: 'hours', label: s('hours'), hint: s('hoursHint'), optional: true },
      {
        kind: 'line',
        name: 'worksWith',
        label: s('worksWith'),
        placeholder: '>=1.2.0 <2.0.0',
        optional: true,
      },
      ...agreed,
    ],
    withdraw: [{ kind: 'text', name: 'reason', label: s('reason') }],
  };
  return (['deliver', 'agree', 'estimate', 'withdraw'] as const)
    .filter((step) => mayTake(step, state))
    .map((step, i) => (
      <DialogButton
        key={step}
        variant={i === 0 ? 'filled' : 'default'}
        label={s(`step.${step}`)}
        form={bind(fields[step], step === 'estimate' ? last : undefined)}
        edits={`customization/${no}`}
        send={(body, _key, ifMatch) =>
          postDynamicForm(`/v1/customizations/{no}/${step}`, { ifMatch, params: { no }, body })
        }
        changes={[]}
      />
    ));
};

const Note = ({ children }: { children: string }) => (
  <Text size="sm" translate="no" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
    {children}
  </Text>
);

const isWaiting = (record: Customization | undefined): boolean =>
  record?.state === 'estimated' || record?.state === 'delivered';

export const CustomizationPage = () => {
  const [t, a, locale] = [useT(), useMessages(accountMessages), useLocale()];
  const s = useMessages(customizationPages);
  const r = useMessages(customizationMessages);
  const [nameOf, { can, customer }, { no }] = [useNameOf(), useMe(), useParams()];
  const { data: record, error } = useQuery({
    queryKey: ['customizations', no],
    queryFn: ({ signal }) =>
      api.get('/v1/customizations/{no}', { params: { no }, signal, headers: background }),
    refetchInterval: ({ state }) => isWaiting(state.data) && 5_000,
    staleTime: 0,
  });
  if (!record) return error ? <Failed error={error} /> : <Loading />;
  const { state, estimate, delivery, remark, ticket, acceptedAt } = record;
  const approval = (delivery ?? estimate)?.approval;
  const sign = customer !== undefined && isWaiting(record) && approval && (
    <ButtonLink size="xs" to="/approvals/$no" params={{ no: approval }}>
      {s('sign')}
    </ButtonLink>
  );
  return (
    <Stack maw={860}>
      <BackLink to="/prevention" search={{ tab: 'customizations' }}>
        {t('page.customizations')}
      </BackLink>
      <PageTitle
        own
        title={`${no} ${record.title}`}
        actions={can('customization.write') ? <Steps record={record} /> : sign}
      >
        <CustomizationState state={state} />
      </PageTitle>
      {remark ? (
        <Alert color="orange">
          {state === 'withdrawn' ? remark : s('rejectedBecause', { reason: remark })}
        </Alert>
      ) : null}
      <Section title={s('description')}>
        <Note>{record.description}</Note>
        <Facts
          rows={[
            [r('site'), nameOf('sites', record.site)],
            [s('ticket'), ticket && <SubjectLink key="ticket" type="ticket" id={ticket} />],
            [s('acceptedAt'), acceptedAt && <Instant key="at" at={acceptedAt} />],
          ]}
        />
      </Section>
      {(['estimate', 'delivery'] as const).map((name) => {
        const part = record[name];
        return part ? (
          <Section key={name} title={s(name)}>
            <Note>{part.note}</Note>
            <Facts
              rows={[
                [
                  a('price'),
                  name === 'estimate' && estimate && can('account.read') && priceText(estimate, locale),
                ],
                [s('hours'), part.hours],
                [s('product'), name === 'estimate' && nameOf('products', estimate?.product)],
                [s('deliverBy'), name === 'estimate' && estimate?.dueOn],
                [s('worksWith'), name === 'delivery' && delivery?.worksWith],
                [s('by'), part.by.name],
                [s('agreement'), part.agreed && agreementText(part.agreed, locale)],
                [
                  s('approval'),
                  part.approval && <SubjectLink key="approval" type="approval" id={part.approval} />,
                ],
              ]}
            />
          </Section>
        ) : null;
      })}
    </Stack>
  );
};
