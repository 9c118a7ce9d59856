import { Stack, Text } from '@mantine/core';
import { changeKinds, riskClasses } from '@perennial/domain/delivery/change/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { postForm } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { Field } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { evidenceField, idList } from './fields.ts';

const optional = true;
const half = true;

export const NewChangePage = () => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [client, navigate] = [useQueryClient(), useNavigate()];
  const fields: Field[] = [
    { kind: 'line', name: 'title', label: t('common.title') },
    {
      kind: 'choice',
      name: 'kind',
      label: d('change.kind'),
      choices: choicesOf(
        changeKinds.filter((kind) => kind !== 'upgrade'),
        (kind) => t(`changeKind.${kind}`),
      ),
      initially: 'configuration',
    },
    {
      kind: 'choice',
      name: 'risk',
      label: d('change.risk'),
      choices: choicesOf(riskClasses, (risk) => t(`riskClass.${risk}`)),
      initially: 'normal',
    },
    ...riskClasses.map(
      (risk): Field => ({
        kind: 'note',
        name: `note-${risk}`,
        label: d(`change.signers.${risk}`),
        warns: risk === 'emergency',
        when: (values) => values.risk === risk,
      }),
    ),
    {
      kind: 'entries',
      of: 'sites',
      name: 'sites',
      label: t('register.sites'),
      hint: d('change.sitesHint'),
      half,
    },
    { kind: 'entries', of: 'modules', name: 'modules', label: t('register.modules'), optional, half },
    { kind: 'text', name: 'reason', label: t('common.reason') },
    { kind: 'text', name: 'impact', label: d('change.impact'), half },
    { kind: 'text', name: 'rollbackPlan', label: d('change.rollbackPlan'), half },
    evidenceField(d),
    {
      kind: 'line',
      name: 'items',
      label: d('change.items'),
      hint: d('change.itemsHint'),
      codec: idList,
      optional,
      half,
    },
    { kind: 'line', name: 'source', label: d('change.source'), hint: d('change.sourceHint'), optional, half },
    {
      kind: 'flag',
      name: 'repeatable',
      label: d('change.repeatable'),
      hint: d('change.repeatableNote'),
      when: ({ risk }) => risk !== 'emergency',
    },
  ];
  return (
    <Stack maw={800}>
      <BackLink to="/changes">{t('page.changes')}</BackLink>
      <PageTitle title={d('change.new')} />
      <Text size="sm" c="dimmed" mt={-8}>
        {d('change.newHint')}
      </Text>
      <FieldsForm
        form={bind(fields, undefined)}
        button={d('change.create')}
        send={({ repeatable, source, ...body }, idempotencyKey) => {
          const id = typeof source === 'string' ? source.toUpperCase() : undefined;
          const origin = id && { type: id.startsWith('M-') ? 'migration' : 'ticket', id };
          return postForm('/v1/changes', {
            body: { ...body, repeatable: repeatable || undefined, source: origin },
            idempotencyKey,
          });
        }}
        onDone={({ no }) => {
          void client.invalidateQueries({ queryKey: ['changes'] });
          void navigate({ to: '/changes/$no', params: { no } });
        }}
      />
    </Stack>
  );
};
