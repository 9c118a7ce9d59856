/** The commands that the user can give the migration now. Destructive ones come last. */

import { Button, Group } from '@mantine/core';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { blockedCleanUp } from '@perennial/domain/delivery/migration/run/abort/rules';
import { abortMessages } from '@perennial/messages/delivery/abort';
import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { planField } from '../launch/index.ts';
import { formsOf, type RunCommand } from './forms.ts';
import { type MigrationDetail, planQuery, useMigrationCommand } from './queries.ts';
import { ReloadButton } from './reload.tsx';

const order = [
  'start',
  'resume',
  'cutover',
  'request-sign-off',
  'finish-hypercare',
  'pause',
  'edit-plan',
  'add-issue',
  'rollback',
  'abort',
] as const satisfies RunCommand[];

/** Shown as primary buttons. */
const onward: readonly RunCommand[] = ['start', 'resume', 'cutover', 'request-sign-off', 'finish-hypercare'];
const undoing: readonly RunCommand[] = ['rollback', 'abort'];

/** The API types a stored plan as plain JSON. It was validated when it was stored. */
const checklistOf = (plan: Partial<Plan> = {}) => plan.cutover?.checklist ?? [];

export const Actions = ({ run }: { run: MigrationDetail }) => {
  const t = useT();
  const a = useMessages(abortMessages);
  const give = useMigrationCommand(run.no);
  const [open, setOpen] = useState<RunCommand>();
  const { data } = useQuery({ ...planQuery(run.no), enabled: open === 'cutover' || open === 'edit-plan' });
  const forms = useMemo(
    () => formsOf(t, { plan: planField('migration', data?.text ?? ''), checklist: checklistOf(data?.plan) }),
    [t, data],
  );
  const close = (): void => setOpen(undefined);
  const possible = order.filter((name) => run.next.includes(name));
  const isReady = (open !== 'cutover' && open !== 'edit-plan') || data !== undefined;
  const blocked = blockedCleanUp(run);
  const nameOf = (name: RunCommand): string =>
    name === 'abort' && blocked ? a('skip') : t(`migrationCommand.${name}`);
  const aboutAbort = blocked ? a('skip.about', { left: a(`left.${blocked}`) }) : a('about');
  if (possible.length === 0 && !run.next.includes('reload') && !run.replacedBy) return null;
  return (
    <>
      <Group gap="xs">
        <ReloadButton run={run} />
        {possible.map((name) => (
          <Button
            key={name}
            size="xs"
            variant={onward.includes(name) ? 'filled' : 'default'}
            {...(undoing.includes(name) ? { c: 'red' } : {})}
            onClick={() => setOpen(name)}
          >
            {nameOf(name)}
          </Button>
        ))}
      </Group>
      <Dialog
        opened={open !== undefined}
        onClose={close}
        title={open && nameOf(open)}
        size={open === 'edit-plan' ? 'xl' : 'lg'}
        closeOnClickOutside={false}
        // Escape in a table's dialog would close this one too, and discard the edits.
        closeOnEscape={open !== 'edit-plan'}
      >
        {open !== undefined && isReady ? (
          <FieldsForm
            key={open}
            form={forms[open]}
            intro={open === 'abort' ? aboutAbort : undefined}
            button={nameOf(open)}
            edits={open === 'edit-plan' ? `migration/${run.no}` : undefined}
            changes={planQuery(run.no).queryKey}
            send={(body, key, ifMatch) =>
              give(open, open === 'abort' && blocked ? { ...body, skipBlocked: true } : body, key, ifMatch)
            }
            onDone={close}
            onBack={close}
          />
        ) : null}
      </Dialog>
    </>
  );
};
