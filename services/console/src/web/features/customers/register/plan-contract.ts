/** The short form of a contract: the dates, the fee and optionally a service plan. */
import { endsOnAnniversary } from '@perennial/domain/contracts/contract/term-length';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { localName } from '@perennial/messages/format/name';
import { todayIn } from '@perennial/messages/format/time';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { type Choice, type Field, given, type Values } from '../../../parts/form/fields.ts';

export const plansQuery = queryOptions({
  queryKey: ['service-plans'],
  queryFn: ({ signal }) => api.get('/v1/service-plans', { signal }),
});

export const usePlanChoices = (): Choice[] => {
  const locale = useLocale();
  const plans = useQuery(plansQuery).data?.items ?? [];
  return plans.map((plan) => ({ value: plan.id, label: localName(plan, locale) }));
};

export const usePlanFields = (timeZone: string, when: (values: Values) => boolean = () => true): Field[] => {
  const o = useMessages(onboardingMessages);
  const shared = { half: true, when } as const;
  return [
    {
      ...shared,
      kind: 'pick',
      name: 'plan',
      label: o('field.plan'),
      choices: usePlanChoices(),
      hint: o('planHint'),
      optional: true,
    },
    {
      ...shared,
      kind: 'line',
      name: 'fee',
      label: o('field.annualFee'),
      placeholder: o('feeHint'),
      optional: true,
    },
    { ...shared, kind: 'date', name: 'from', label: o('field.from'), initially: todayIn(timeZone) },
    { ...shared, kind: 'date', name: 'to', label: o('field.to'), hint: o('toHint'), optional: true },
    {
      kind: 'radios',
      name: 'extraDay',
      label: o('extraDay.ask'),

      choices: choicesOf(['drop', 'keep'] as const, (answer) => o(`extraDay.${answer}`)),
      when: (values) => when(values) && endsOnAnniversary({ from: values.from ?? '', to: values.to ?? '' }),
    },
  ];
};

export const addPlanContract = (values: Values) =>
  postForm('/v1/service-plans/contracts', {
    ifMatch: absentEtag,
    body: given(values, 'customer', 'timeZone', 'plan', 'fee', 'from', 'to', 'extraDay'),
  });
