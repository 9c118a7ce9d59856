/** Saving, sharing, scheduling and exporting a dashboard. */
import { Button, Code, Menu, Stack, Text } from '@mantine/core';
import type { Dashboard } from '@perennial/client/client';
import { biMessages, biPages } from '@perennial/features/prevention/bi/messages';
import { type Chart, cadences, sharings, type View } from '@perennial/features/prevention/bi/rules';
import { IconChevronDown, IconDownload } from '@tabler/icons-react';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api, postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { download } from '../../../parts/download.ts';
import { choicesOf, weekdayChoices } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Field, linesOf, type Values } from '../../../parts/form/fields.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { icon } from './messages.ts';
import { dashboardsQuery, searchOf } from './queries.ts';

export type Shown = View & { name: string; charts: Chart[] };

const changes = dashboardsQuery.queryKey;

const useNameFields = (name: string, sharing: string): Field[] => {
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const { customer } = useMe();
  return [
    { kind: 'line', name: 'name', label: s('name'), initially: name },
    {
      kind: 'radios',
      name: 'sharing',
      label: s('sharing'),
      initially: sharing,
      choices: choicesOf(sharings, (one) => r(`sharing.${one}`)),
      hint: customer === undefined ? s('sharing.draws') : undefined,
    },
  ];
};

export const SaveAs = ({ shown, isPrimary }: { shown: Shown; isPrimary?: boolean }) => {
  const s = useMessages(biPages);
  const navigate = useNavigate();
  const client = useQueryClient();
  return (
    <DialogButton
      label={s('saveAs')}
      submit={s('save')}
      changes={changes}
      variant={isPrimary ? 'filled' : 'default'}
      form={{ fields: useNameFields(shown.name, 'private'), bodyOf: (values) => ({ ...shown, ...values }) }}
      send={async (body, idempotencyKey) => {
        const { no } = await postForm('/v1/dashboards', { body, idempotencyKey });
        await client.invalidateQueries({ queryKey: changes });
        await navigate({ to: '/dashboards', search: { id: no } });
      }}
    />
  );
};

const useViewers = ({ no, rev }: Dashboard) =>
  useQuery({
    queryKey: ['dashboards', no, 'viewers', rev],
    queryFn: ({ signal }) => api.get('/v1/dashboards/{no}/viewers', { params: { no }, signal }),
  }).data;

export const Share = ({ dashboard }: { dashboard: Dashboard }) => {
  const { no, name, side, sharing, readers = [] } = dashboard;
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const people = useViewers(dashboard)?.readerChoices;
  const reachesCustomer = (values: Values): boolean =>
    values.sharing === 'everyone' || (values.sharing === 'team' && side === 'customer');
  const fields: Field[] = [
    ...useNameFields(name, sharing),
    {
      kind: 'many',
      name: 'readers',
      label: r('readers'),
      hint: s('readers.hint'),
      optional: true,
      choices: (people ?? []).map(({ id, name }) => ({ value: id, label: name })),
      when: reachesCustomer,
      initially: readers.filter((id) => people?.some((one) => one.id === id)).join('\n'),
    },
  ];
  return (
    <DialogButton
      label={s('share')}
      submit={s('save')}
      changes={changes}
      disabled={!people}
      form={{
        fields,
        bodyOf: (values) => ({
          name: values.name,
          sharing: values.sharing,
          readers: reachesCustomer(values) ? linesOf(values.readers) : [],
        }),
      }}
      edits={`dashboard/${no}`}
      send={(body, _key, ifMatch) => postForm('/v1/dashboards/{no}', { ifMatch, params: { no }, body })}
    />
  );
};

export const Archive = ({ dashboard: { no } }: { dashboard: Dashboard }) => {
  const s = useMessages(biPages);
  const navigate = useNavigate();
  return (
    <DialogButton
      label={s('archive')}
      intro={s('archive.about')}
      changes={changes}
      form={{ fields: [], bodyOf: () => ({ archived: true }) }}
      edits={`dashboard/${no}`}
      send={async (body, _key, ifMatch) => {
        await postForm('/v1/dashboards/{no}', { ifMatch, params: { no }, body });
        await navigate({ to: '/dashboards', search: {} });
      }}
    />
  );
};

export const Schedule = ({ dashboard }: { dashboard: Dashboard }) => {
  const { no, delivery } = dashboard;
  const s = useMessages(biPages);
  const locale = useLocale();
  const data = useViewers(dashboard);
  const isOn = ({ every }: Values): boolean => every !== 'never';
  const { every = 'week', day = 1, hour = 8, to = [] } = delivery ?? {};
  const people = (data?.items ?? []).map(({ id, name }) => ({ value: id, label: name }));
  const numbers = (length: number, first: number, labelOf: (n: string) => string) =>
    choicesOf(
      Array.from({ length }, (_, i) => `${i + first}`),
      labelOf,
    );
  const fields: Field[] = [
    {
      kind: 'choice',
      name: 'every',
      label: s('every'),
      initially: every,
      choices: choicesOf([...cadences, 'never'] as const, (one) => s(`every.${one}`)),
    },
    {
      kind: 'pick',
      name: 'weekday',
      label: s('day'),
      half: true,
      initially: `${Math.min(day, 7)}`,
      choices: weekdayChoices(locale === 'zh-CN' ? locale : 'en').map(({ label }, i) => ({
        value: `${i + 1}`,
        label,
      })),
      when: (values) => values.every === 'week',
    },
    {
      kind: 'pick',
      name: 'day',
      label: s('day'),
      half: true,
      initially: `${day}`,
      choices: numbers(28, 1, String),
      when: (values) => values.every === 'month',
    },
    {
      kind: 'pick',
      name: 'hour',
      label: s('hour'),
      half: true,
      initially: `${hour}`,
      choices: numbers(24, 0, (n) => `${n.padStart(2, '0')}:00`),
      when: isOn,
    },
    {
      kind: 'many',
      name: 'to',
      label: s('recipients'),
      hint: s('recipients.hint'),
      choices: people,
      when: isOn,
      initially: to.filter((id) => people.some(({ value }) => value === id)).join('\n'),
    },
    { kind: 'flag', name: 'now', label: s('sendNow'), optional: true, when: isOn },
  ];
  return (
    <DialogButton
      label={s('schedule')}
      submit={s('save')}
      intro={s('schedule.about')}
      changes={changes}
      disabled={!data}
      form={{ fields, bodyOf: (values) => values }}
      edits={`dashboard/${no}`}
      send={async (values, idempotencyKey, ifMatch) => {
        const timetable = {
          every: values.every,
          day: Number(values.every === 'week' ? values.weekday : values.day),
          hour: Number(values.hour),
        };
        await postForm('/v1/dashboards/{no}', {
          params: { no },
          ifMatch,
          body: { delivery: isOn(values) ? { ...timetable, to: linesOf(values.to) } : null },
        });
        if (isOn(values) && values.now)
          await postForm('/v1/dashboards/{no}/send', { params: { no }, body: {}, idempotencyKey });
      }}
    />
  );
};

export const Export = ({ shown }: { shown: Shown }) => {
  const s = useMessages(biPages);
  const lang = useLocale() === 'zh-CN' ? 'zh-CN' : 'en';
  const [isLinking, setLinking] = useState(false);
  const file = useMutation({
    mutationFn: async (format: 'pdf' | 'xlsx') => {
      const { no } = await api.post('/v1/dashboard-reports', { body: shown });
      const response = await fetch(`/exports/dashboard.${format}?${new URLSearchParams({ no, lang })}`);
      if (!response.ok) throw new Error(s('exportFailed', { status: response.status }));
      download(
        `${shown.name} ${no}.${format}`,
        await response.blob(),
        response.headers.get('Content-Type') ?? '',
      );
    },
  });
  const { site, period, filters, charts } = shown;
  const metric = [...new Set(charts.map((chart) => chart.metric))].join();
  const url = `${location.origin}/v1/bi/results?${searchOf({ site, period, metric, by: 'month', ...filters }).replaceAll('%2C', ',')}`;
  return (
    <>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button
            size="xs"
            variant="default"
            loading={file.isPending}
            disabled={charts.length === 0}
            leftSection={<IconDownload {...icon} />}
            rightSection={<IconChevronDown {...icon} size={14} />}
          >
            {s('export')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          {(['pdf', 'xlsx'] as const).map((format) => (
            <Menu.Item key={format} onClick={() => file.mutate(format)}>
              {s(`format.${format}`)}
            </Menu.Item>
          ))}
          <Menu.Item onClick={() => setLinking(true)}>{s('link')}</Menu.Item>
        </Menu.Dropdown>
      </Menu>
      <Dialog opened={file.isError} onClose={file.reset} title={s('export')}>
        {file.error ? <Refusal error={file.error} /> : null}
      </Dialog>
      <Dialog opened={isLinking} onClose={() => setLinking(false)} title={s('link')} size="lg">
        <Stack gap="xs">
          <Text size="sm">{s('link.about')}</Text>
          {[url, `${url}&format=csv`].map((one) => (
            <Code key={one} block translate="no" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
              {one}
            </Code>
          ))}
        </Stack>
      </Dialog>
    </>
  );
};
