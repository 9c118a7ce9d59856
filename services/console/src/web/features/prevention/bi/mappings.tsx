import { Alert, Box, Button, Code, Stack, Text } from '@mantine/core';
import type { MetricMapping } from '@perennial/client/client';
import { biMessages, biPages, figureNotes, valueText } from '@perennial/features/prevention/bi/messages';
import { erpMetricIds, metricOf } from '@perennial/features/prevention/bi/rules';
import { IconPlugConnected } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, postForm, reasonHeader } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { download } from '../../../parts/download.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { documentOf } from '../../../parts/form/document.ts';
import { type Field, given } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import { Section } from '../../../parts/section.tsx';
import { Empty, Failed, Loading } from '../../../parts/state.tsx';
import { EditMapping } from './mapping-form.tsx';
import { sitesQuery } from './queries.ts';
import { useSiteField } from './site-field.ts';

/** `id`: of the mapping that gets a new version. */
const Upload = ({ id }: { id?: string }) => {
  const s = useMessages(biPages);
  const [file, onFile] = useState<File | null>(null);
  const fields: Field[] = [
    id === undefined
      ? { kind: 'line', name: 'id', label: s('mappingId'), placeholder: 'erp' }
      : { kind: 'line', name: 'reason', label: s('reason'), optional: isReasonOptional },
    { kind: 'file', name: 'file', label: s('file'), accept: '.yaml,.yml,.json', onFile },
    useSiteField(),
  ];
  return (
    <DialogButton
      label={s(id ? 'newVersion' : 'uploadMapping')}
      submit={s('tryAndSave')}
      intro={s('upload.about')}
      changes={['bi']}
      form={{ fields, bodyOf: (values) => given(values, 'id', 'reason', 'site') }}
      edits={id && `metric-mapping/${id}`}
      send={({ reason, site, ...named }, _key, ifMatch) =>
        api.put('/v1/metric-mappings/{id}', {
          ifMatch,
          params: { id: id ?? named.id ?? '' },
          query: { site },
          headers: reasonHeader(reason),
          body: documentOf(file ?? new File([], '')),
        })
      }
    />
  );
};

const Mapping = ({ mapping }: { mapping: MetricMapping }) => {
  const { id, version, file, trial, savedAt } = mapping;
  const s = useMessages(biPages);
  const r = useMessages(biMessages);
  const instant = useInstant();
  const mayWrite = useMe().can('metric-mapping.write');
  const site = useSiteField();
  const sites = useQuery(sitesQuery).data?.items ?? [];
  const params = { id };
  const actions = (
    <>
      <Button
        size="xs"
        variant="default"
        onClick={() => download(`${id}.json`, JSON.stringify(file, null, 2), 'application/json')}
      >
        {s('download')}
      </Button>
      {mayWrite ? (
        <>
          <DialogButton
            label={s('try')}
            changes={['bi']}
            form={{ fields: [site], bodyOf: (values) => given(values, 'site') }}
            send={(body) => postForm('/v1/metric-mappings/{id}/try', { params, body })}
          />
          <EditMapping mapping={mapping} />
          <Upload id={id} />
          <DialogButton
            label={s('retire')}
            intro={s('retire.about')}
            changes={['bi']}
            form={{
              fields: [{ kind: 'line', name: 'reason', label: s('reason'), optional: isReasonOptional }],
              bodyOf: ({ reason }) => reasonHeader(reason),
            }}
            send={(headers) => api.delete('/v1/metric-mappings/{id}', { params, headers })}
          />
        </>
      ) : null}
    </>
  );
  const names = (ids: (string | undefined)[]): string =>
    sites
      .filter((one) => ids.includes(one.id))
      .map(({ name }) => name)
      .join(' · ') || '–';
  return (
    <Section title={`${id} · v${version}`} isName actions={actions}>
      <Text size="sm" c="dimmed">
        {s('mapping.facts', {
          product: file.product,
          engine: file.engine,
          at: instant(savedAt),
          sites: names(sites.filter(({ mapping }) => mapping === id).map((one) => one.id)),
        })}
      </Text>
      {trial ? (
        <Text size="sm" c="dimmed">
          {s('triedAt', { site: names([trial.site]), at: instant(trial.at) })}
        </Text>
      ) : (
        <Alert color="yellow" py={6}>
          {r('untried')}
        </Alert>
      )}
      <Rows
        none={''}
        minWidth={760}
        headings={[r('metric'), r('value'), s('took'), s('sql')]}
        rows={erpMetricIds.map((metric) => {
          const [tried, binding] = [
            trial?.metrics.find((one) => one.metric === metric),
            file.metrics[metric],
          ];
          return {
            key: metric,
            cells: [
              r(`${metric}.name`),
              tried &&
                [
                  valueText(r, metricOf(metric).unit, tried.value),
                  ...figureNotes(r, { ...tried, ignored: [] }),
                ].join(' · '),
              tried && s('ms', { n: tried.tookMs }),
              binding ? (
                <Box component="details" key="sql" w={560}>
                  <summary>{s('showSql')}</summary>
                  <Code block translate="no" style={{ whiteSpace: 'pre-wrap' }}>
                    {binding.sql}
                  </Code>
                </Box>
              ) : (
                r('state.unmapped')
              ),
            ],
          };
        })}
      />
    </Section>
  );
};

export const Mappings = () => {
  const s = useMessages(biPages);
  const { can } = useMe();
  const { data, error } = useQuery({
    queryKey: ['bi', 'mappings'],
    queryFn: ({ signal }) => fetchAllPages((query) => api.get('/v1/metric-mappings', { query, signal })),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const active = data.filter(({ retiredAt }) => retiredAt === undefined);
  return (
    <Stack>
      <PageTitle
        title={s('tab.mappings')}
        actions={
          can('metric-mapping.write') ? (
            <>
              <Upload />
              <EditMapping taken={data} />
            </>
          ) : undefined
        }
      />
      {active.length === 0 ? (
        <Empty title={s('noMappings')} icon={IconPlugConnected}>
          {s('upload.about')}
        </Empty>
      ) : null}
      {active.map((mapping) => (
        <Mapping key={mapping.id} mapping={mapping} />
      ))}
    </Stack>
  );
};
