/** Writes a metric mapping, with a trial run before it is saved. */

import { Button, Stack } from '@mantine/core';
import type { MetricMapping } from '@perennial/client/client';
import { yamlOf } from '@perennial/domain/input/yaml/edit';
import { biMessages, biPages, figureNotes, valueText } from '@perennial/features/prevention/bi/messages';
import { type ErpMetricId, erpMetricIds, metricOf } from '@perennial/features/prevention/bi/rules';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { api, problemOf, reasonHeader } from '../../../api/client.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { choicesOf, databaseEngines } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { DocumentForm } from '../../../parts/form/document-draft.ts';
import { documentField, yamlFile } from '../../../parts/form/document-editor.tsx';
import { type Field, linesOf, type Values } from '../../../parts/form/fields.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { useStart } from '../../../parts/form/start.ts';
import { Rows } from '../../../parts/report-table.tsx';
import { freeId, rowsQuery } from '../../customers/register/index.ts';
import { useSiteField } from './site-field.ts';

const optional = true;
const half = true;

const useMappingForm = (products: readonly string[]): DocumentForm => {
  const [t, s, r] = [useT(), useMessages(biPages), useMessages(biMessages)];
  const metricFields = (id: ErpMetricId): Field[] => {
    const { dimensions, apart = 'none' } = metricOf(id);
    const when = ({ chosen }: Values): boolean => linesOf(chosen).includes(id);
    const columns = {
      day: r(`${id}.day`),
      numerator: r(`${id}.numerator`),
      denominator: r(`${id}.denominator`),
      apart,
    };
    return [
      { kind: 'heading', name: id, label: r(`${id}.name`), hint: r(`${id}.definition`), when },
      { kind: 'script', name: `metrics.${id}.sql`, label: s('sql'), hint: s('form.sqlHint', columns), when },
      {
        kind: 'many',
        name: `metrics.${id}.dimensions`,
        label: s('groupBy'),
        hint: s('form.dimensionsHint'),
        choices: choicesOf(dimensions, (one) => `${r(`by.${one}`)} (${one})`),
        optional,
        half,
        when,
      },
      { kind: 'number', name: `metrics.${id}.target`, label: s('form.target'), optional, half, when },
    ];
  };
  return {
    fieldsOf: () => [
      {
        ...(products.length > 0 ? { kind: 'pick', choices: choicesOf(products) } : { kind: 'line' }),
        name: 'product',
        label: s('form.product'),
        half,
      },
      { kind: 'pick', name: 'engine', label: s('form.engine'), choices: databaseEngines, half },
      {
        kind: 'entries',
        of: 'sites',
        name: 'sites',
        label: t('register.sites'),
        hint: s('form.sitesHint'),
        optional,
        half,
      },
      {
        kind: 'line',
        name: 'versions',
        label: s('form.versions'),
        placeholder: '>=8.0',
        optional,
        quarter: true,
      },
      {
        kind: 'number',
        name: 'nearExpiryDays',
        label: s('form.nearExpiryDays'),
        placeholder: '180',
        optional,
        quarter: true,
      },
      {
        kind: 'many',
        name: 'chosen',
        label: r('metric'),
        choices: choicesOf(erpMetricIds, (id) => r(`${id}.name`)),
      },
      ...erpMetricIds.flatMap(metricFields),
    ],
    toModel: (file) => ({ ...file, chosen: Object.keys(file.metrics ?? {}) }),
    toFile: ({ chosen = [], metrics = {}, ...file }) => ({
      ...file,
      metrics: Object.fromEntries([chosen].flat().map((id) => [id, Object(metrics)[String(id)] ?? {}])),
    }),
  };
};

const putMapping = (
  id: string,
  { document, site, reason }: Values,
  dryRun: boolean,
  ifMatch?: string,
): Promise<MetricMapping> =>
  api.put('/v1/metric-mappings/{id}', {
    params: { id },
    query: { site: site || undefined, dryRun: `${dryRun}` },
    headers: reasonHeader(reason || undefined),
    body: yamlFile(document),
    ifMatch,
  });

const TrialRun = ({ id, values }: { id: string; values: Values }) => {
  const [s, r] = [useMessages(biPages), useMessages(biMessages)];
  const { mutate, data, error, isPending } = useMutation({ mutationFn: () => putMapping(id, values, true) });
  const result = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (data || error) result.current?.scrollIntoView({ block: 'center' });
  }, [data, error]);
  const faults = problemOf(error)?.errors?.map(({ line: _, ...fault }) => {
    const metric = erpMetricIds.find((one) => fault.path.startsWith(`/metrics/${one}`));
    return metric ? { ...fault, message: `${r(`${metric}.name`)}: ${fault.message}` } : fault;
  });
  return (
    <Stack gap="xs">
      <Button size="xs" variant="default" w="fit-content" loading={isPending} onClick={() => mutate()}>
        {s('try')}
      </Button>
      {error ? <Refusal error={error} elsewhere={faults} /> : null}
      <div ref={result} role="status">
        {data ? (
          <Rows
            none={s('form.noTrial')}
            headings={[r('metric'), r('value'), s('took')]}
            rows={(data.trial?.metrics ?? []).map((tried) => ({
              key: tried.metric,
              cells: [
                r(`${tried.metric}.name`),
                [
                  valueText(r, metricOf(tried.metric).unit, tried.value),
                  ...figureNotes(r, { ...tried, ignored: [] }),
                ].join(' · '),
                s('ms', { n: tried.tookMs }),
              ],
            }))}
          />
        ) : null}
      </div>
    </Stack>
  );
};

/** `taken`: all mappings, whose ids a new one must avoid. */
type Props = { mapping?: MetricMapping; taken?: readonly { id: string }[] };

export const EditMapping = ({ mapping, taken = [] }: Props) => {
  const s = useMessages(biPages);
  const { data, isPending } = useQuery(rowsQuery('sites'));
  const { forSite } = useStart();
  const sites = data?.items ?? [];
  const products = [
    ...new Set(sites.flatMap(({ installed = [] }) => installed.map(({ product }) => product))),
  ];
  const product = sites.find((site) => site.id === forSite)?.installed?.[0]?.product ?? products[0];
  const id = mapping?.id ?? freeId(products.length === 1 ? (product ?? '') : '', 'mapping', taken);
  const fields: Field[] = [
    documentField(
      s('tab.mappings'),
      yamlOf(mapping?.file ?? { product, engine: 'postgresql' }),
      useMappingForm(products),
    ),
    { kind: 'heading', name: 'trialHeading', label: s('try'), hint: s('form.trialHint') },
    useSiteField(),
    // The key discards a result as soon as the mapping changes.
    {
      kind: 'slot',
      name: 'trial',
      label: '',
      render: (values) => <TrialRun key={`${values.site} ${values.document}`} id={id} values={values} />,
    },
    {
      kind: 'line',
      name: 'reason',
      label: s('reason'),
      optional: isReasonOptional,
      when: () => mapping !== undefined,
    },
  ];
  if (isPending) return null;
  return (
    <DialogButton
      label={s(mapping ? 'edit' : 'addMapping')}
      submit={s('tryAndSave')}
      variant={mapping ? 'default' : 'filled'}
      start={mapping ? undefined : 'mapping'}
      form={{ fields, bodyOf: (values) => values }}
      edits={mapping && `metric-mapping/${id}`}
      send={(values, _key, ifMatch) => putMapping(id, values, false, ifMatch)}
      changes={[]}
    />
  );
};
