/** Commands for the selected tickets. */
import { Button, Group, Paper, Text } from '@mantine/core';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { useState } from 'react';
import { postForm } from '../../../../api/client.ts';
import { type Translate, useT } from '../../../../i18n/hooks.ts';
import { FormDialog } from '../../../../parts/form/dialog-button.tsx';
import { type Form, given } from '../../../../parts/form/fields.ts';
import { useIncidentForm } from '../incident-form.ts';
import type { Selection } from '../table.tsx';
import { Results } from './result.tsx';
import { updateForm } from './update-form.ts';

const actions = ['assign', 'updates', 'tag', 'priority', 'major-incident'] as const;
type Action = (typeof actions)[number];

const tagsIn = (text = ''): string[] => text.split(/[,，]/).filter((tag) => tag.trim() !== '');

const formsFor = (t: Translate): Record<Exclude<Action, 'major-incident'>, Form> => ({
  assign: {
    fields: [
      {
        kind: 'entry',
        of: 'people',
        assignable: true,
        name: 'assignee',
        label: t('common.assignee'),
        optional: true,
      },
      { kind: 'entry', of: 'groups', name: 'group', label: t('common.supportGroup'), optional: true },
    ],
    bodyOf: (values) => given(values, 'assignee', 'group'),
  },
  updates: updateForm(t),
  tag: {
    fields: [
      { kind: 'line', name: 'add', label: t('bulk.addTags'), hint: t('bulk.tagsHint'), optional: true },
      { kind: 'line', name: 'remove', label: t('bulk.removeTags'), optional: true },
    ],
    bodyOf: ({ add, remove }) => ({ add: tagsIn(add), remove: tagsIn(remove) }),
  },
  priority: {
    fields: [
      {
        kind: 'choice',
        name: 'level',
        label: t('common.level'),
        choices: levels.map((value) => ({ value, label: value })),
      },
      { kind: 'line', name: 'reason', label: t('common.reason'), hint: t('ticketForm.readers.internal') },
    ],
    bodyOf: (values) => given(values, 'level', 'reason'),
  },
});

export const BulkBar = ({ selected, onChange }: Selection) => {
  const t = useT();
  // The tickets are fixed when the dialog opens: the command may take them off the filtered list.
  const [open, setOpen] = useState<{ action: Action; tickets: readonly string[] }>();
  const incident = useIncidentForm(open?.action === 'major-incident');
  return (
    <>
      {selected.length > 0 ? (
        <Paper
          withBorder
          shadow="md"
          radius="lg"
          p={8}
          pl="md"
          pos="sticky"
          bottom={16}
          mx="auto"
          role="group"
          aria-label={t('bulk.title')}
          style={{ zIndex: 2 }}
        >
          <Group gap={6}>
            <Text size="sm" fw={600} mr="xs">
              {t('bulk.selected', { n: selected.length })}
            </Text>
            {actions.map((action) => (
              <Button
                key={action}
                size="xs"
                variant="default"
                onClick={() => setOpen({ action, tickets: selected })}
              >
                {t(`ticketCommand.${action}`)}
              </Button>
            ))}
            <Button size="xs" variant="subtle" onClick={() => onChange([])}>
              {t('bulk.clear')}
            </Button>
          </Group>
        </Paper>
      ) : null}
      {open ? (
        <FormDialog
          opened
          onClose={() => setOpen(undefined)}
          title={t(`ticketCommand.${open.action}`)}
          label={t('bulk.apply', { n: open.tickets.length })}
          form={open.action === 'major-incident' ? incident.form : formsFor(t)[open.action]}
          changes={[]}
          send={async (values, idempotencyKey) => {
            const body = open.action === 'major-incident' ? await incident.resolve(values) : values;
            const result = await postForm('/v1/tickets/bulk', { body: { ...open, body }, idempotencyKey });
            onChange(result.items.filter(({ ok }) => !ok).map(({ no }) => no));
            return result;
          }}
          answer={(result, close) => <Results result={result} onClose={close} />}
        />
      ) : null}
    </>
  );
};
