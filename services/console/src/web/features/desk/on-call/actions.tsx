/** The dialogs of the on-call page. */
import { type ButtonProps, Stack, Text } from '@mantine/core';
import type { OnCallSchedule, OnCallShift } from '@perennial/client/client';
import { onCallMessages } from '@perennial/messages/desk/on-call';
import { api, postForm } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Choice } from '../../../parts/form/fields.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { CopyField } from '../channel/index.ts';

export const onCallKey = ['on-call'];

type Period = { from: string; to: string };

export const OverrideButton = ({
  rota,
  period,
  label,
  ...button
}: ButtonProps & { rota: string; period: Period; label: string }) => {
  const t = useT();
  const s = useMessages(onCallMessages);
  const form = bind(
    [
      { kind: 'entry', of: 'people', assignable: true, name: 'person', label: t('common.person') },
      { kind: 'instant', name: 'from', label: s('onCall.start'), half: true },
      { kind: 'instant', name: 'to', label: s('onCall.end'), half: true },
      { kind: 'line', name: 'reason', label: t('common.reason'), optional: true },
    ],
    { from: period.from, to: period.to },
  );
  return (
    <DialogButton
      {...button}
      label={label}
      form={form}
      title={s('onCall.overrideTitle')}
      submit={s('onCall.save')}
      intro={<Text size="sm">{s('onCall.overrideHint')}</Text>}
      send={(body) => postForm('/v1/on-call/{id}/overrides', { params: { id: rota }, body })}
      changes={onCallKey}
    />
  );
};

/** Absent if the user has nothing to swap. */
export const SwapButton = ({ schedule: { id, shifts } }: { schedule: OnCallSchedule }) => {
  const t = useT();
  const s = useMessages(onCallMessages);
  const me = useMe();
  const nameOf = useNameOf();
  const time = useInstant();
  const manages = me.can('register.write');
  const choices = (mine: boolean): Choice[] =>
    shifts
      .filter(({ person }) => person !== undefined && (manages || (person === me.id) === mine))
      .map(({ person, from, to }) => ({
        value: JSON.stringify({ person, from, to }),
        label: `${nameOf('people', person)} · ${time(from)} – ${time(to)}`,
      }));
  const [give, take] = [choices(true), choices(false)];
  if (give.length === 0 || new Set(shifts.flatMap(({ person }) => person ?? [])).size < 2) return null;
  return (
    <DialogButton
      label={s('onCall.swap')}
      intro={<Text size="sm">{s('onCall.overrideHint')}</Text>}
      form={{
        fields: [
          {
            kind: 'pick',
            name: 'give',
            label: s('onCall.swapGive'),
            choices: give,
            initially: give[0]?.value,
          },
          { kind: 'pick', name: 'take', label: s('onCall.swapTake'), choices: take },
          { kind: 'line', name: 'reason', label: t('common.reason'), optional: true },
        ],
        bodyOf: ({ give = '', take = '', reason }) => ({
          shifts: [JSON.parse(give), JSON.parse(take)],
          ...(reason && { reason }),
        }),
      }}
      send={(body) => postForm('/v1/on-call/{id}/swaps', { params: { id }, body })}
      changes={onCallKey}
    />
  );
};

export const CancelButton = ({
  rota,
  override,
}: {
  rota: string;
  override: NonNullable<OnCallShift['override']>;
}) => {
  const s = useMessages(onCallMessages);
  return (
    <DialogButton
      label={s('onCall.cancel')}
      size="compact-xs"
      variant="subtle"
      intro={<Text size="sm">{s('onCall.cancelHint')}</Text>}
      form={{ fields: [], bodyOf: () => override }}
      send={(body) => api.post('/v1/on-call/{id}/overrides/cancel', { params: { id: rota }, body })}
      changes={onCallKey}
    />
  );
};

export const SubscribeButton = () => {
  const s = useMessages(onCallMessages);
  return (
    <DialogButton
      label={s('onCall.subscribe')}
      title={s('onCall.subscribeTitle')}
      submit={s('onCall.subscribeCreate')}
      intro={<Text size="sm">{s('onCall.subscribeHint')}</Text>}
      form={{ fields: [], bodyOf: () => ({}) }}
      send={() => api.post('/v1/on-call/feed', {})}
      answer={({ mine, all }) => (
        <Stack gap="sm">
          <Text size="sm" role="status">
            {s('onCall.feedOnce')}
          </Text>
          <CopyField label={s('onCall.feedMine')} value={`${location.origin}${mine}`} />
          <CopyField label={s('onCall.feedAll')} value={`${location.origin}${all}`} />
        </Stack>
      )}
      changes={['admin', 'keys']}
    />
  );
};
