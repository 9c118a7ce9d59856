/** The first rows of a source table, as they are and as they would arrive. */
import { Alert, Button, Stack, Text } from '@mantine/core';
import { explainRejection } from '@perennial/messages/delivery/explain';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { planFormMessages } from '@perennial/messages/delivery/plan-form';
import { queryOptions, useMutation } from '@tanstack/react-query';
import { postForm } from '../../../../api/client.ts';
import { useMessages } from '../../../../i18n/hooks.ts';
import { Refusal } from '../../../../parts/form/form.tsx';
import { Rows } from '../../../../parts/report-table.tsx';
import type { WrittenPlan } from './tables.ts';

export type Sample = { columns: string[]; rows: (string | null)[][] };

export const sampleQuery = (body: { source: object; table: string }) =>
  queryOptions({
    queryKey: ['migration-sample', body],
    queryFn: () => postForm('/v1/migrations/sample', { body }),
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  });

export const SampleRows = ({ columns, rows }: Sample) => {
  const p = useMessages(planFormMessages);
  const cells = rows.map((row, i) => ({ key: `${i}`, cells: row.map((cell) => cell ?? p('null')) }));
  return (
    <div translate="no" style={{ whiteSpace: 'pre-wrap' }}>
      <Rows headings={columns} rows={cells} none={p('noRows')} minWidth={120 * columns.length} />
    </div>
  );
};

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'center' });

/** The result is shown only while the plan is the one that it was made for. */
export const Preview = (body: { plan: WrittenPlan; table: string }) => {
  const [p, d] = [useMessages(planFormMessages), useMessages(deliveryMessages)];
  const { mutate, variables, isPending, ...result } = useMutation({
    mutationFn: (asked: typeof body) => postForm('/v1/migrations/preview', { body: asked }),
  });
  const { data, error } =
    JSON.stringify(variables) === JSON.stringify(body) ? result : { data: undefined, error: null };
  return (
    <Stack gap="xs" component="section" aria-label={p('preview')}>
      <Button size="xs" variant="default" w="fit-content" loading={isPending} onClick={() => mutate(body)}>
        {p('preview')}
      </Button>
      {error ? <Refusal error={error} /> : null}
      {data?.rows.length ? <SampleRows {...data} /> : null}
      {data ? (
        <Alert ref={reveal} role="status" py="xs" color={data.faulty > 0 ? 'orange' : 'teal'}>
          {p('previewResult', { tried: data.tried, faulty: data.faulty })}
          {data.rejected.map(({ place, reasons }) => {
            const text = reasons.map((reason) => explainRejection(d, reason)).join(' ');
            return (
              <Text key={`${place?.row} ${text}`} size="sm">
                {place ? <b>{d('explain.sheetRow', place)} </b> : null}
                {text}
              </Text>
            );
          })}
        </Alert>
      ) : null}
    </Stack>
  );
};
