/** Reloading a migration with corrected files or a corrected plan, and what that has changed. */
import { Button, Group, Stack, Table, Text } from '@mantine/core';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { hasBegunLoad } from '@perennial/domain/delivery/migration/run/load/rules';
import { reloadMessages, replacedCounts } from '@perennial/messages/delivery/reload';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { postForm } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { type Form, given } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { TextLink } from '../../../parts/links.tsx';
import { useNumber } from '../../../parts/number.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { ChosenFiles, planField, useReplacingFiles } from '../launch/index.ts';
import { type MigrationDetail, planQuery } from './queries.ts';

type Props = { run: MigrationDetail };

const uploadOf = ({ source }: Partial<Plan>): string | undefined =>
  /^upload:(.+)/.exec(source?.connection ?? '')?.[1];

const ReloadForm = ({ run, close }: Props & { close: () => void }) => {
  const t = useT();
  const r = useMessages(reloadMessages);
  const client = useQueryClient();
  const navigate = useNavigate();
  const { data, error } = useQuery(planQuery(run.no));
  const [files, setFiles] = useState<File[]>([]);
  const replaceFiles = useReplacingFiles();
  if (error) return <Failed error={error} />;
  if (!data) return <Loading />;
  const upload = uploadOf(data.plan);
  const form: Form<{ plan?: string; reason?: string }> = {
    fields: [
      planField('migration', data.text),
      { kind: 'line', name: 'reason', label: t('common.reason'), optional: true },
    ],
    bodyOf: (values) => ({ plan: values.plan, ...given(values, 'reason') }),
  };
  return (
    <Stack>
      <Text size="sm">{r(hasBegunLoad(run) || run.outcome ? 'aboutLoad' : 'aboutRehearsal')}</Text>
      {upload ? <ChosenFiles files={files} onChange={setFiles} /> : null}
      <FieldsForm
        form={form}
        button={r('reload')}
        send={async (body, idempotencyKey) => {
          if (upload && files.length > 0) await replaceFiles(upload, files);
          return postForm('/v1/migrations/{no}/reload', { params: { no: run.no }, body, idempotencyKey });
        }}
        onDone={({ no }) => {
          close();
          void client.invalidateQueries({ queryKey: ['migration', run.no] });
          void navigate({ to: '/migrations/$no', params: { no } });
        }}
        onBack={close}
      />
    </Stack>
  );
};

export const ReloadButton = ({ run }: Props) => {
  const r = useMessages(reloadMessages);
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  return (
    <>
      {run.next.includes('reload') ? (
        <Button size="xs" variant="default" onClick={() => setOpen(true)}>
          {r('reload')}
        </Button>
      ) : null}
      <Dialog
        opened={isOpen}
        onClose={close}
        title={r('reload')}
        size="xl"
        closeOnClickOutside={false}
        closeOnEscape={false}
      >
        {isOpen ? <ReloadForm run={run} close={close} /> : null}
      </Dialog>
    </>
  );
};

export const ReloadLinks = ({ run }: Props) => {
  const r = useMessages(reloadMessages);
  const links = (['replaces', 'replacedBy'] as const).flatMap((kind) => {
    const no = run[kind];
    return no ? [{ no, text: r(kind, { no }) }] : [];
  });
  if (links.length === 0) return null;
  return (
    <Group>
      {links.map(({ no, text }) => (
        <TextLink key={no} to="/migrations/$no" params={{ no }}>
          {text}
        </TextLink>
      ))}
    </Group>
  );
};

export const ReplacedRows = ({ run: { replaced } }: Props) => {
  const r = useMessages(reloadMessages);
  const digits = useNumber();
  if (!replaced) return null;
  const title = r(replaced.load === 'load' ? 'changes' : 'rehearsedChanges');
  return (
    <>
      <Text size="sm" fw={600} mt="lg" mb={4}>
        {title}
      </Text>
      <Table verticalSpacing={6} fz="sm" aria-label={title}>
        <Table.Thead>
          <Table.Tr>
            <Table.Th>{r('table')}</Table.Th>
            {replacedCounts.map((name) => (
              <Table.Th key={name} ta="end">
                {r(name)}
              </Table.Th>
            ))}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {replaced.items.map((one) => (
            <Table.Tr key={one.table}>
              <Table.Td style={{ overflowWrap: 'anywhere' }}>{one.table}</Table.Td>
              {replacedCounts.map((name) => (
                <Table.Td key={name} ta="end">
                  {digits(one[name])}
                </Table.Td>
              ))}
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </>
  );
};
