/** Starts a migration's plan from exported sheets, with a new mapping or that of an earlier migration. */
import { Text } from '@mantine/core';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind, type Json } from '../../../parts/form/bind.ts';
import type { Field } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Section } from '../../../parts/report-table.tsx';
import { ChosenFiles } from './chosen-files.tsx';
import { useConnectionField } from './connection-field.ts';
import { joining } from './joining.ts';
import { entriesOf, type WrittenPlan, withoutEntries } from './mapping/tables.ts';
import { constantsIn, ReusedConstants } from './reused-constants.tsx';
import { withNewDates } from './sheet-names.ts';
import { connectionOf, useSending } from './uploads.tsx';

/** Each attempt has its own upload, so that a file that was taken out is not read. */
const uploadName = (site: string): string =>
  `${site.replaceAll(/[^A-Za-z0-9._-]/g, '').slice(0, 40) || 'sheets'}-${new Date().toISOString().replaceAll(/\D/g, '').slice(0, 14)}`;

/** The names of the files that a plan reads. A workbook's sheet is `FILE.SHEET`. */
const filesRead = ({ tables = [], queries = [], source }: Partial<Plan>): string[] =>
  [
    ...tables.map(({ from }) => from),
    ...queries.flatMap((query) => ('from' in query ? query.from : [])),
    ...Object.keys((source?.kind === 'files' && source.sheets) || {}),
  ].map((name) => name.replace(/\.\D[^.]*$/, ''));

/** The form asks for the constants itself. With another site, the API would require them as parameters. */
const withoutSite = (text: string): string => {
  const plan = readYaml(text);
  return editYaml(text, plan, { ...plan, site: undefined });
};

export const FromSheets = ({ onDraft }: { onDraft: (text: string) => void }) => {
  const [t, p, { timeZone }] = [useT(), useMessages(planFormMessages), useMe()];
  const [files, setFiles] = useState<File[]>([]);
  const sending = useSending();
  const runs = useQuery({
    queryKey: ['migrations', 'earlier'],
    queryFn: () => fetchAllPages((page) => api.get('/v1/migrations', { query: page })),
  });
  const earlier = runs.data?.filter(({ terms, outcome }) => terms.loadOnly && outcome !== 'aborted') ?? [];
  const [unconfirmed, setUnconfirmed] = useState<string>();
  const drop = () => <ChosenFiles files={files} onChange={setFiles} />;
  const fields: Field[] = [
    { kind: 'slot', name: 'files', label: '', render: drop },
    { kind: 'entry', of: 'sites', name: 'site', label: t('common.site'), half: true },
    useConnectionField('target'),
    {
      kind: 'pick',
      name: 'earlier',
      label: p('sheets.earlier'),
      choices: earlier.map(({ no, title }) => ({ value: no, label: `${no} · ${title}` })),
      optional: true,
      when: () => earlier.length > 0,
    },
    {
      kind: 'flag',
      name: 'notInService',
      label: p('sheets.notInService'),
      hint: p('sheets.notInServiceHint'),
    },
  ];
  const draft = async ({
    earlier: no,
    ...values
  }: Json): Promise<{ text: string; hasConstants?: boolean }> => {
    if (files.length === 0) throw new Error(p('sheets.noFiles'));
    const reused =
      typeof no === 'string' ? await api.get('/v1/migrations/{no}/plan', { params: { no } }) : undefined;
    const upload = uploadName(String(values.site));
    const names = files.map(({ name }) => name);
    const { mapping, known } = withNewDates(
      reused ? withoutSite(reused.text) : '',
      filesRead(reused?.plan ?? {}),
      names,
    );
    await sending.mutateAsync({ upload, files, known });
    const source = { kind: 'files', connection: connectionOf(upload), timeZone };
    const body = { ...values, source, loadOnly: true, mapping: mapping || undefined };
    const { text } = await joining(body, (idempotencyKey) =>
      postForm('/v1/migrations/draft', { body, idempotencyKey }),
    );
    if (reused) return { text, hasConstants: constantsIn(text).length > 0 };
    // A draft guesses from names alone. The table's form knows more, and shows its guesses beside the values.
    const plan = readYaml(text) as WrittenPlan;
    return { text: editYaml(text, plan, withoutEntries(plan, entriesOf(plan))) };
  };
  if (unconfirmed)
    return (
      <Section title={p('sheets.constants')}>
        <ReusedConstants text={unconfirmed} onDone={onDraft} />
      </Section>
    );
  return (
    <Section title={p('sheets.title')}>
      <FieldsForm
        form={bind(fields, { target: { kind: 'postgres' }, notInService: true })}
        button={p('sheets.read')}
        send={draft}
        onDone={({ text, hasConstants }) => (hasConstants ? setUnconfirmed : onDraft)(text)}
      />
      <Text size="sm" c="dimmed">
        {p('empty.migration')}
      </Text>
    </Section>
  );
};
