/** The retention periods, each with a preview, and the legal hold. */
import { Button, Group, Stack, Text } from '@mantine/core';
import type { Retention } from '@perennial/client/client';
import { periodText, retentionMessages } from '@perennial/features/platform/retention/messages';
import {
  maxDays,
  minDays,
  type RetentionKind,
  retentionKinds,
} from '@perennial/features/platform/retention/rules';
import { useQuery } from '@tanstack/react-query';
import { api, postDynamicForm, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { given } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Note } from '../../../parts/note.tsx';
import { Section } from '../../../parts/section.tsx';
import { SettingRow } from '../../../parts/setting-row.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';

const queryKey = ['admin', 'retention'];

/** Runs on request, because it reads all of the vendor's records. */
const Preview = ({ kind, days }: { kind: RetentionKind; days: number }) => {
  const r = useMessages(retentionMessages);
  const { data, error, isFetching, refetch } = useQuery({
    queryKey: [...queryKey, kind, days],
    queryFn: ({ signal }) => api.get('/v1/retention/preview', { query: { [kind]: days }, signal }),
    enabled: false,
  });
  if (error) return <Failed error={error} retry={() => void refetch()} />;
  const count = data?.items.find((one) => one.kind === kind);
  const isValid = Number.isInteger(days) && days >= minDays[kind] && days <= maxDays;
  return (
    <Group gap="sm">
      <Button
        size="xs"
        variant="default"
        disabled={!isValid}
        loading={isFetching}
        onClick={() => void refetch()}
      >
        {r('preview')}
      </Button>
      <Text size="sm" role="status" c={count ? undefined : 'dimmed'}>
        {count ? r('preview.count', count) : r('preview.hint')}
      </Text>
    </Group>
  );
};

const ChangePeriod = ({ kind, days }: { kind: RetentionKind; days: number | undefined }) => {
  const t = useT();
  const r = useMessages(retentionMessages);
  const { tenant } = useMe();
  const title = r('change.title', { kind: r(kind) });
  return (
    <DialogButton
      label={r('change')}
      title={title}
      aria-label={title}
      submit={r('save')}
      intro={<Text size="sm">{r(`${kind}.hint`)}</Text>}
      form={{
        fields: [
          {
            kind: 'number',
            name: kind,
            label: r('period.field'),
            hint: r('period.hint', { min: minDays[kind], unset: periodText(r, kind) }),
            initially: days?.toString(),
            optional: true,
          },
          {
            kind: 'slot',
            name: 'preview',
            label: r('preview'),
            render: (values) => <Preview kind={kind} days={Number(values[kind])} />,
          },
          { kind: 'line', name: 'reason', label: t('common.reason') },
        ],
        // Text that is no number must be refused; as NaN it would be sent as null.
        bodyOf: (values) => ({
          [kind]: values[kind] ? Number(values[kind]) || 0 : null,
          reason: values.reason,
        }),
      }}
      edits={`retention/${tenant}`}
      send={(body, _key, ifMatch) => postDynamicForm('/v1/retention', { ifMatch, body })}
      changes={queryKey}
    />
  );
};

const LegalHold = ({ hold }: Pick<Retention, 'hold'>) => {
  const t = useT();
  const r = useMessages(retentionMessages);
  const nameOf = useNameOf();
  const action = (
    <DialogButton
      label={r(hold ? 'hold.release' : 'hold.place')}
      intro={<Text size="sm">{r(hold ? 'hold.releaseHint' : 'hold.hint')}</Text>}
      form={{
        fields: [{ kind: 'line', name: 'reason', label: t('common.reason') }],
        bodyOf: (values) => given(values, 'reason'),
      }}
      send={(body) => postForm(hold ? '/v1/retention/release' : '/v1/retention/hold', { body })}
      changes={queryKey}
    />
  );
  return (
    <Section title={r('hold')} actions={useMe().can('retention.hold') ? action : null}>
      {hold ? (
        <Stack gap={4}>
          <Text size="sm" fw={500}>
            {r('hold.active')}
          </Text>
          <Text size="sm" translate="no">
            {hold.reason}
          </Text>
          <Group gap="xs" fz="xs" c="dimmed">
            <span translate="no">{nameOf('people', hold.by)}</span>
            <Instant at={hold.at} />
          </Group>
        </Stack>
      ) : (
        <Note>{r('hold.hint')}</Note>
      )}
    </Section>
  );
};

export const RetentionSettings = () => {
  const r = useMessages(retentionMessages);
  const { can } = useMe();
  const { data, error } = useQuery({
    queryKey,
    queryFn: ({ signal }) => api.get('/v1/retention', { signal }),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Stack maw={820}>
      <Section title={r('periods')}>
        <Note>{r('periods.hint')}</Note>
        {retentionKinds.map((kind) => (
          <SettingRow
            key={kind}
            name={r(kind)}
            hint={r(`${kind}.hint`)}
            value={periodText(r, kind, data.periods[kind])}
          >
            {can('retention.manage') ? <ChangePeriod kind={kind} days={data.periods[kind]} /> : null}
          </SettingRow>
        ))}
      </Section>
      <LegalHold hold={data.hold} />
    </Stack>
  );
};
