/** The dialog that enters, confirms or corrects service terms, for one contract or many. */

import { Alert, Stack, Text } from '@mantine/core';
import type { EnteredTerms } from '@perennial/client/client';
import type { ServiceKey } from '@perennial/domain/contracts/entitlement/rules';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../../../api/client.ts';
import { useNameOf } from '../../../../api/directory.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { choicesOf } from '../../../../parts/form/choices.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { type Field, given, linesOf, type Values } from '../../../../parts/form/fields.ts';
import { Failed } from '../../../../parts/state.tsx';
import { IncludedServices, plansQuery, usePlanChoices } from '../../../customers/register/index.ts';
import { contractsQuery } from '../queries.ts';
import { Promises } from '../sla-targets.tsx';

const usePending = () =>
  useQuery({
    queryKey: ['service-terms'],
    queryFn: ({ signal }) => api.get('/v1/service-terms', { signal }),
    staleTime: 0,
  });

const isList = ({ how = 'list' }: Values): boolean => how === 'list' || how === 'only';

const statedIn = (values: Values): object => {
  const { how = 'list' } = values;
  if (isList(values))
    return {
      ...given({ ...values, includes: values.services ?? '' }, 'includes', 'sla'),
      only: how === 'only',
    };
  return how === 'plan' ? given(values, 'plan') : { [how]: true };
};

const planIn = (values: Values): string | undefined => values[isList(values) ? 'sla' : 'plan'];

const PlanTargets = ({ id }: { id: string | undefined }) => {
  const levels = useQuery(plansQuery).data?.items.find((one) => one.id === id)?.file.levels;
  return levels ? <Promises of={levels} /> : null;
};

const Exceptions = ({ items }: { items: EnteredTerms[] }) => {
  const [o, nameOf] = [useMessages(onboardingMessages), useNameOf()];
  return (
    <Stack gap="xs">
      <Alert role="status">{o('terms.exceptions')}</Alert>
      {items.map(({ contract, outcome, errors = [] }) => (
        <Text key={contract} size="sm">
          {[
            nameOf('contracts', contract),
            o(`outcome.${outcome}`),
            ...errors.map(({ message }) => message),
          ].join(' · ')}
        </Text>
      ))}
    </Stack>
  );
};

/** Without `contract`, the form asks which ones. */
export const EnterTerms = ({ contract, entered }: { contract?: string; entered?: ServiceKey[] }) => {
  const [t, o, nameOf, plans] = [useT(), useMessages(onboardingMessages), useNameOf(), usePlanChoices()];
  const pending = usePending().data?.items.filter((one) => one.contract === (contract ?? one.contract)) ?? [];
  const all = useQuery({ ...contractsQuery, enabled: !contract }).data?.map(({ id }) => id) ?? [];
  const groups = { pending: pending.map((one) => one.contract), all };
  const hasAssumed = pending.some(({ assumed }) => assumed.length > 0);
  const which: Field[] = [
    {
      kind: 'choice',
      name: 'which',
      label: o('terms.which'),
      initially: pending.length > 0 ? 'pending' : 'some',
      choices: [
        ...(['pending', 'all'] as const)
          .filter((value) => groups[value].length > 0)
          .map((value) => ({ value, label: o(`terms.${value}`, { count: groups[value].length }) })),
        { value: 'some', label: o('terms.some') },
      ],
    },
    {
      kind: 'many',
      name: 'contracts',
      label: t('page.contracts'),
      choices: choicesOf(all, (id) => nameOf('contracts', id) ?? id),
      when: (values) => values.which === 'some',
    },
  ];

  const fields: Field[] = [
    ...(contract ? [] : which),
    {
      kind: 'radios',
      name: 'how',
      label: o('terms.includes'),
      initially: 'list',
      choices: choicesOf(
        (['list', 'only', 'plan', 'keep', 'unknown'] as const).slice(0, hasAssumed ? 5 : 3),
        (how) => o(`terms.how.${how}`),
      ),
    },
    {
      kind: 'slot',
      name: 'services',
      label: o('terms.includes'),
      when: isList,
      render: (values, onChange) => (
        <IncludedServices
          value={values.services}
          entered={values.how === 'only' || hasAssumed ? [] : entered}
          onChange={(value) => onChange('services', value)}
        />
      ),
    },
    {
      kind: 'pick',
      name: 'sla',
      label: o('terms.sla'),
      hint: o('terms.slaHint'),
      choices: plans,
      optional: true,
      when: isList,
    },
    {
      kind: 'pick',
      name: 'plan',
      label: o('field.plan'),
      hint: o('terms.planHint'),
      choices: plans,
      when: ({ how }) => how === 'plan',
    },
    {
      kind: 'slot',
      name: 'targets',
      label: t('contract.slaTargets'),
      when: (values) => Boolean(planIn(values)),
      render: (values) => <PlanTargets id={planIn(values)} />,
    },
  ];
  const chosen = (values: Values): string[] =>
    values.which === 'pending' || values.which === 'all'
      ? groups[values.which]
      : linesOf(contract ?? values.contracts);
  return (
    <DialogButton
      label={o('terms.enter')}
      submit={o('terms.save')}
      intro={<Text size="sm">{o('terms.intro')}</Text>}
      form={{ fields, bodyOf: (values) => ({ contracts: chosen(values), ...statedIn(values) }) }}
      send={(body) => postForm('/v1/service-terms/confirm', { body })}
      answer={({ items }) => {
        const open = items.filter(({ approval, errors }) => approval ?? errors);
        return open.length > 0 && <Exceptions items={open} />;
      }}
      changes={[]}
    />
  );
};

export const PendingTermsNotice = () => {
  const o = useMessages(onboardingMessages);
  const { data: { items = [] } = {}, error } = usePending();
  const assumed = items.filter((one) => one.assumed.length > 0).length;
  if (items.length === 0) return error ? <Failed error={error} /> : null;
  return (
    <Alert color="yellow" role="note">
      {assumed > 0 ? <div>{o('terms.assumedCount', { count: assumed })}</div> : null}
      {assumed < items.length ? o('terms.unenteredCount', { count: items.length - assumed }) : null}
    </Alert>
  );
};
