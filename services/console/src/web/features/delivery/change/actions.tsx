/** The steps that a change can take now. The first one is the primary action. */
import { Text } from '@mantine/core';
import type { Change } from '@perennial/client/client';
import { lastChecks } from '@perennial/domain/delivery/change/machine';
import { changePolicyOf, rollbackResults } from '@perennial/domain/delivery/change/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useNavigate } from '@tanstack/react-router';
import { postDynamicForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, type Form, given } from '../../../parts/form/fields.ts';
import { SignerCheck } from '../../../parts/signer-check.tsx';
import { evidenceField } from './fields.ts';

const steps = [
  'approve',
  'execute',
  'close',
  'verify',
  'assess',
  'announce',
  'repeat',
  'rollback',
  'withdraw',
] as const;
type Step = (typeof steps)[number];

const useForms = (change: Change): Record<Step, Form> => {
  const { sites, customer, author } = change;
  const t = useT();
  const d = useMessages(deliveryMessages);
  const nameOf = useNameOf();
  const form = (...fields: Field[]): Form => bind(fields, undefined);
  const reason: Field = { kind: 'text', name: 'reason', label: t('common.reason') };
  const results = choicesOf(['pass', 'fail'], (result) => t(`checkResult.${result}`));
  return {
    approve: form({
      kind: 'slot',
      name: 'signers',
      label: '',
      render: () => <SignerCheck policy={changePolicyOf(change)} customer={customer} authors={author.id} />,
    }),
    execute: form(),
    close: form(),
    announce: form(),
    withdraw: form(reason),
    verify: {
      fields: checkKinds.flatMap((kind): Field[] => [
        {
          kind: 'pick',
          name: kind,
          label: t(`checkKind.${kind}`),
          choices: results,
          optional: true,
          half: true,
        },
        { kind: 'line', name: `${kind}Note`, label: t('common.note'), optional: true, half: true },
      ]),
      bodyOf: (values) => ({
        checks: checkKinds
          .filter((kind) => values[kind])
          .map((kind) => ({ kind, result: values[kind], note: given(values, `${kind}Note`)[`${kind}Note`] })),
      }),
    },
    rollback: form(
      {
        kind: 'pick',
        name: 'result',
        label: t('common.result'),
        choices: choicesOf(rollbackResults, (one) => t(`rollbackResult.${one}`)),
      },
      reason,
    ),
    assess: form(
      {
        kind: 'pick',
        name: 'result',
        label: t('common.result'),
        choices: choicesOf(['effective', 'not-effective'], (one) => t(`effectiveness.${one}`)),
      },
      { kind: 'text', name: 'note', label: t('common.note') },
    ),
    repeat: form(
      reason,
      {
        kind: 'many',
        name: 'sites',
        label: t('register.sites'),
        choices: choicesOf(sites, (id) => nameOf('sites', id) ?? id),
        initially: sites.join('\n'),
      },
      evidenceField(d),
    ),
  };
};

export const ChangeActions = ({ change, isAnnounced }: { change: Change; isAnnounced: boolean }) => {
  const d = useMessages(deliveryMessages);
  const navigate = useNavigate();
  const forms = useForms(change);
  const { no, next, checks, effectiveness } = change;
  const passed = lastChecks(checks).filter(({ result }) => result === 'pass').length === checkKinds.length;
  const offered = steps.filter((step) => {
    if (step === 'announce') return next.includes('withdraw') && !isAnnounced;
    return next.includes(step) && (step !== 'close' || passed);
  });
  const primary = offered.find(
    (step) => steps.indexOf(step) < steps.indexOf(effectiveness?.result ? 'assess' : 'repeat'),
  );
  return offered.toReversed().map((step) => (
    <DialogButton
      key={step}
      label={d(`change.do.${step}`)}
      variant={step === primary ? 'filled' : 'default'}
      intro={<Text size="sm">{d(`change.about.${step}`)}</Text>}
      form={forms[step]}
      send={async (body, idempotencyKey) => {
        const result = await postDynamicForm(`/v1/changes/{no}/${step}`, {
          params: { no },
          body,
          idempotencyKey,
        });
        if ('no' in result && result.no !== no)
          await navigate({ to: '/changes/$no', params: { no: result.no } });
      }}
      changes={[]}
    />
  ));
};
