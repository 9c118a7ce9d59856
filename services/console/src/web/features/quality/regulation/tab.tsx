/** The list of regulations, and the form that adds one. */

import { Badge, Text } from '@mantine/core';
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { useAffectsFields } from '../../../parts/affects.ts';
import { FilteredTable } from '../../../parts/filtered-table.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { TextLink } from '../../../parts/links.tsx';

const optional = true;
const half = true;

const hasRelease = (values: Values): boolean => values['release.product'] !== '';

const AddRegulation = ({ taken }: { taken: readonly { id: string }[] }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const navigate = useNavigate();
  const fields: Field[] = [
    { kind: 'line', name: 'title.zh', label: d('title.zh'), half },
    { kind: 'line', name: 'title.en', label: d('title.en'), half },
    { kind: 'line', name: 'source', label: d('regulation.source'), hint: d('regulation.sourceHint') },
    { kind: 'line', name: 'id', label: t('common.id'), placeholder: 'nmpa-2026-117', half },
    { kind: 'date', name: 'effectiveOn', label: d('regulation.effectiveOn'), half },
    { kind: 'heading', name: 'changes', label: t('page.changes'), hint: d('regulation.changesHint') },
    {
      kind: 'entries',
      of: 'customers',
      name: 'customers',
      label: t('register.customers'),
      hint: d('regulation.customersHint'),
      optional,
      half,
    },
    {
      kind: 'pick',
      name: 'change.risk',
      label: d('change.risk'),
      choices: choicesOf(riskClasses, (risk) => t(`riskClass.${risk}`)),
      initially: 'normal',
      half,
    },
    { kind: 'text', name: 'change.impact', label: d('change.impact'), half },
    { kind: 'text', name: 'change.rollbackPlan', label: d('change.rollbackPlan'), half },
    { kind: 'heading', name: 'work', label: d('regulation.work') },
    {
      kind: 'line',
      name: 'release.product',
      label: d('release.product'),
      hint: d('regulation.releaseHint'),
      optional,
      half,
    },
    {
      kind: 'line',
      name: 'release.version',
      label: t('common.version'),
      placeholder: '1.4.0',
      half,
      when: hasRelease,
    },
    ...useAffectsFields(),
    { kind: 'entries', of: 'people', name: 'readers', label: d('regulation.readers'), optional },
    {
      kind: 'rows',
      name: 'documents',
      label: d('regulation.documents'),
      add: d('regulation.addDocument'),
      columns: [
        { kind: 'line', name: 'title', label: t('common.title') },
        { kind: 'entry', of: 'people', name: 'owner', label: t('common.owner') },
      ],
    },
  ];
  return (
    <DialogButton
      variant="filled"
      leftSection={<IconPlus size={16} stroke={1.75} />}
      label={d('regulation.add')}
      form={bind(fields, undefined)}
      send={async ({ documents = [], ...body }) => {
        // The API treats a known id as a repeated request, and would drop this input.
        if (taken.some(({ id }) => id === body.id))
          throw new Error(d('regulation.taken', { id: String(body.id) }));
        const numbered = [documents].flat().map((one, i) => ({ id: `document-${i + 1}`, ...Object(one) }));
        const { id } = await postForm('/v1/regulations', { body: { ...body, documents: numbered } });
        await navigate({ to: '/regulations/$id', params: { id } });
      }}
      changes={[]}
    />
  );
};

export const Regulations = () => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const localized = useLocalized();
  const { can } = useMe();
  const query = useQuery({
    queryKey: ['regulations', 'all'],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) => api.get('/v1/regulations', { query: { ...page }, signal })),
    }),
  });
  return (
    <FilteredTable
      query={query}
      keyOf={({ id }) => id}
      textOf={({ id, title, source }) => [id, title.zh, title.en, source]}
      none={d('regulation.none')}
      how={d('regulation.how')}
      actions={can('change.write') ? <AddRegulation taken={query.data?.items ?? []} /> : null}
      columns={[
        [
          t('common.title'),
          ({ id, title, source }) => (
            <>
              <TextLink to="/regulations/$id" params={{ id }} size="sm" fw={500} data-row>
                {localized(title)}
              </TextLink>
              <Text size="xs" c="dimmed">
                {source}
              </Text>
            </>
          ),
        ],
        [d('regulation.effectiveOn'), ({ effectiveOn }) => effectiveOn],
        [t('register.customers'), ({ changes }) => changes.length],
        [
          t('common.state'),
          ({ completedAt, dueAt }) => {
            const state = completedAt ? 'met' : Date.parse(dueAt) < Date.now() ? 'breached' : 'running';
            return (
              <Badge variant="light" color={{ met: 'teal', breached: 'red', running: 'blue' }[state]}>
                {d(`regulation.${state}`)}
              </Badge>
            );
          },
        ],
      ]}
    />
  );
};
