import { Alert, Group, Stack, Text } from '@mantine/core';
import type { Monitor, MonitorTemplate, SavedMonitor } from '@perennial/client/client';
import { monitorPages } from '@perennial/features/prevention/monitor/messages';
import { Fragment } from 'react';
import { api, fetchEtag, reasonHeader } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { type Column, DataTable } from '../../../parts/data-table.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { linesOf } from '../../../parts/form/fields.ts';
import { Section } from '../../../parts/section.tsx';
import { errorText } from '../../../parts/state.tsx';
import { asJson, RemoveButton, SavedNotes, useReasonField } from './edit.tsx';
import { monitoringKey, useLive } from './queries.ts';

type Applied = { site: string; items?: SavedMonitor[]; error?: unknown };

const Apply = ({ template }: { template: MonitorTemplate }) => {
  const t = useT();
  const s = useMessages(monitorPages);
  const nameOf = useNameOf();
  // One site's refusal does not keep the template from the others.
  const send = async (sites: string[]): Promise<Applied[]> => {
    const applied: Applied[] = [];
    for (const id of sites) {
      const sent = api.post('/v1/sites/{id}/monitors', { params: { id }, body: { template: template.id } });
      applied.push({
        site: nameOf('sites', id) ?? id,
        ...(await sent.catch((error: unknown) => ({ error }))),
      });
    }
    return applied;
  };
  return (
    <DialogButton
      label={s('apply')}
      title={template.name}
      intro={<Text size="sm">{s('applyIntro')}</Text>}
      form={{
        fields: [
          {
            kind: 'entries',
            of: 'sites',
            name: 'sites',
            label: s('sites'),
            initially: template.sites.join('\n'),
          },
        ],
        bodyOf: ({ sites }) => linesOf(sites),
      }}
      send={send}
      answer={(applied) => (
        <Stack gap="xs">
          {applied.map(({ site, items, error }) =>
            items ? (
              <Fragment key={site}>
                <Text size="sm">
                  {s('applied', { site, n: items.filter(({ change }) => change !== 'unchanged').length })}
                </Text>
                <SavedNotes saved={items} />
              </Fragment>
            ) : (
              <Alert key={site} color="red" title={site}>
                {errorText(error, t)}
              </Alert>
            ),
          )}
        </Stack>
      )}
      changes={[]}
    />
  );
};

const SaveAsTemplate = ({ monitors }: { monitors: readonly Monitor[] }) => {
  const t = useT();
  const s = useMessages(monitorPages);
  const reasonField = useReasonField();
  const own = monitors.map(({ id, settings }) => ({ id, ...settings }));
  return (
    <DialogButton
      label={s('saveAsTemplate')}
      intro={<Text size="sm">{s('saveAsTemplateIntro')}</Text>}
      form={{
        fields: [
          { kind: 'line', name: 'name', label: t('common.name') },
          { kind: 'line', name: 'id', label: s('id'), half: true },
          { kind: 'line', name: 'product', label: s('product'), placeholder: 'erp', half: true },
          { ...reasonField, optional: true },
        ],
        bodyOf: (values) => values,
      }}
      send={async ({ id = '', name, product, reason }, _key, ifMatch) =>
        api.put('/v1/monitor-templates/{id}', {
          // A reason is given in order to replace a template.
          ifMatch: reason ? await fetchEtag(`monitor-template/${id}`) : ifMatch,
          params: { id },
          body: asJson({ name, product, monitors: own }),
          headers: reasonHeader(reason),
        })
      }
      changes={monitoringKey}
    />
  );
};

/** `ofSite`: the monitors of the chosen site. */
export const Templates = ({ ofSite }: { ofSite: readonly Monitor[] }) => {
  const s = useMessages(monitorPages);
  const mayWrite = useMe().can('monitor.write');
  const query = useLive(['templates'], (options) => api.get('/v1/monitor-templates', options));
  const actions: Column<MonitorTemplate> = [
    s('actions'),
    (template) => (
      <Group gap="xs" wrap="nowrap">
        <Apply template={template} />
        <RemoveButton
          intro={s('removeTemplateIntro')}
          remove={(headers) =>
            api.delete('/v1/monitor-templates/{id}', { params: { id: template.id }, headers })
          }
        />
      </Group>
    ),
  ];
  return (
    <Section
      title={s('templates')}
      actions={mayWrite && ofSite.length > 0 ? <SaveAsTemplate monitors={ofSite} /> : null}
    >
      {query.data?.items.length === 0 ? (
        <Text size="sm" c="dimmed">
          {s('templatesHow')}
        </Text>
      ) : (
        <DataTable
          query={query}
          keyOf={({ id }) => id}
          none=""
          columns={[
            [s('template'), ({ name, id }) => `${name} (${id})`],
            [s('product'), ({ product }) => product],
            [s('monitors'), ({ monitors }) => monitors.length],
            [s('sites'), ({ sites }) => sites.length],
            ...(mayWrite ? [actions] : []),
          ]}
        />
      )}
    </Section>
  );
};
