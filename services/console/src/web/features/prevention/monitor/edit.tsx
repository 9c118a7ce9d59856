import { Alert, Stack, Text } from '@mantine/core';
import type { Monitor, SavedMonitor } from '@perennial/client/client';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { useQuery } from '@tanstack/react-query';
import { Fragment } from 'react';
import { api, reasonHeader } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind, type Json } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { Secret } from '../../../parts/secret.tsx';
import { type InterfaceChoices, monitorFields } from './fields.ts';
import { monitoringKey } from './queries.ts';

export const asJson = (body: Json): Blob => new Blob([JSON.stringify(body)], { type: 'application/json' });

export const useReasonField = (): Field => ({ kind: 'line', name: 'reason', label: useT()('common.reason') });

/** What the user must know after saving: a secret URL, a failed trial, or a missing signature. */
export const SavedNotes = ({ saved }: { saved: readonly SavedMonitor[] }) => {
  const s = useMessages(monitorPages);
  return (
    <Stack gap="xs">
      {saved.some(({ needsSignature }) => needsSignature) ? (
        <Alert color="yellow">{s('needsSignature')}</Alert>
      ) : null}
      {saved.map(({ id, heartbeatUrl, trial }) => (
        <Fragment key={id}>
          {trial?.verdict === 'down' ? (
            <Alert color="orange">{s('trialFailed', { id, evidence: trial.evidence })}</Alert>
          ) : null}
          {heartbeatUrl ? <Text size="sm">{s('heartbeatHow', { id })}</Text> : null}
          {heartbeatUrl ? <Secret secret={heartbeatUrl} /> : null}
        </Fragment>
      ))}
    </Stack>
  );
};

const useInterfaceChoices = (enabled: boolean) =>
  useQuery({
    queryKey: ['interface-choices'],
    enabled,
    queryFn: async () => {
      const [rows, calendars] = await Promise.all([
        fetchAllPages((query) => api.get('/v1/registers/{name}', { params: { name: 'interfaces' }, query })),
        api.get('/v1/calendars'),
      ]);
      const interfaces = rows.flatMap((row) =>
        'site' in row && 'name' in row
          ? { value: String(row.id), label: `${row.name} (${row.site})`, site: String(row.site) }
          : [],
      );
      return {
        interfaces,
        calendars: calendars.items.map(({ id }) => ({ value: id, label: id })),
      } satisfies InterfaceChoices;
    },
  }).data ?? { interfaces: [], calendars: [] };

type Props = { monitor?: Monitor; site?: string | undefined; isInterface: boolean };

export const EditMonitor = ({ monitor, site, isInterface }: Props) => {
  const t = useT();
  const s = useMessages(monitorPages);
  const choices = useInterfaceChoices(isInterface);
  const reasonField = useReasonField();
  const siteField: Field = { kind: 'entry', of: 'sites', name: 'site', label: s('site'), initially: site };
  const idField: Field = { kind: 'line', name: 'id', label: s('id'), placeholder: 'erp-login', half: true };
  const form = bind(
    [
      ...(monitor || isInterface ? [] : [siteField]),
      { kind: 'line', name: 'name', label: t('common.name'), ...(!monitor && { half: true }) },
      ...(monitor ? [] : [idField]),
      ...monitorFields(s, isInterface ? choices : undefined),
      ...(monitor ? [reasonField] : []),
    ],
    monitor?.settings,
  );
  return (
    <DialogButton
      label={s(monitor ? 'edit' : 'add')}
      variant={monitor ? 'default' : 'filled'}
      submit={s('save')}
      form={{ fields: form.fields, bodyOf: (values) => ({ values, body: form.bodyOf(values) }) }}
      edits={monitor && `monitor/${monitor.site}/${monitor.id}`}
      send={({ values, body: { site: _, id: __, reason: _reason, ...settings } }, _key, ifMatch) => {
        const ofInterface = choices.interfaces.find(({ value }) => value === values['interface.id']);
        const params = {
          id: monitor?.site ?? ofInterface?.site ?? values.site ?? '',
          monitor: monitor?.id ?? values.id?.trim() ?? '',
        };
        return api.put('/v1/sites/{id}/monitors/{monitor}', {
          ifMatch,
          params,
          body: asJson(settings),
          headers: reasonHeader(values.reason),
        });
      }}
      answer={(saved) =>
        saved.heartbeatUrl || saved.needsSignature || saved.trial?.verdict === 'down' ? (
          <SavedNotes saved={[saved]} />
        ) : undefined
      }
      changes={[]}
    />
  );
};

type RemoveProps = { intro: string; remove: (headers: Record<string, string>) => Promise<unknown> };

export const RemoveButton = ({ intro, remove }: RemoveProps) => (
  <DialogButton
    label={useMessages(monitorPages)('remove')}
    intro={<Text size="sm">{intro}</Text>}
    form={{ fields: [useReasonField()], bodyOf: ({ reason }) => reasonHeader(reason) }}
    send={remove}
    changes={monitoringKey}
  />
);
