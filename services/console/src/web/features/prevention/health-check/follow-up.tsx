/** What is done about one item of a health check. */
import { Group, Stack, Text } from '@mantine/core';
import type { HealthCheck } from '@perennial/client/client';
import { healthCheckMessages, healthCheckPages } from '@perennial/features/prevention/health-check/messages';
import { actionKinds } from '@perennial/features/prevention/health-check/rules';
import { postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { FieldOf, Values } from '../../../parts/form/fields.ts';
import { SubjectLink } from '../../../parts/subject-link.tsx';

type Props = { check: HealthCheck; site: string; item: string; name: string; isPassed: boolean };

export const FollowUp = ({ check: { no, actions }, site, item, name, isPassed }: Props) => {
  const s = useMessages(healthCheckPages);
  const r = useMessages(healthCheckMessages);
  const mayWrite = useMe().can('health-check.write');
  const own = actions.filter((one) => one.site === site && one.item === item);
  const left = actionKinds.filter((kind) => !own.some((one) => one.kind === kind));
  const isAction = ({ kind }: Values): boolean => kind !== 'ticket';
  const measured = { kind: 'number', hint: s('act.monitors'), optional: true } as const;
  const fields: FieldOf<'/v1/health-checks/{no}/actions'>[] = [
    {
      kind: 'choice',
      name: 'kind',
      label: s('act.kind'),
      initially: left[0],
      choices: choicesOf(left, (kind) => r(`action.${kind}`)),
    },
    { kind: 'line', name: 'what', label: s('act.what'), placeholder: name, optional: true },
    {
      kind: 'entry',
      of: 'people',
      name: 'owner',
      label: s('owner'),
      optional: true,
      half: true,
      when: isAction,
    },
    { kind: 'date', name: 'dueOn', label: s('dueOn'), optional: true, half: true, when: isAction },
    { ...measured, name: 'beforeMs', label: s('act.before'), when: ({ kind }) => kind === 'tuning' },
  ];
  const shared = { size: 'compact-xs', submit: s('save'), changes: ['health-checks'] };
  return (
    <Stack gap={4} align="flex-start">
      {own.map(({ kind, no: action, tuning }) => (
        <Group key={kind} gap={6}>
          <SubjectLink type={kind === 'ticket' ? 'ticket' : 'improvement'} id={action} />
          {tuning ? (
            <Text size="xs">{r('tuning', { before: tuning.beforeMs, after: tuning.afterMs ?? '–' })}</Text>
          ) : null}
          {mayWrite && tuning && tuning.afterMs === undefined ? (
            <DialogButton
              {...shared}
              label={s('measure')}
              form={bind([{ ...measured, name: 'afterMs', label: s('act.after') }], { action })}
              send={(body) => postForm('/v1/health-checks/{no}/measure', { params: { no }, body })}
            />
          ) : null}
        </Group>
      ))}
      {mayWrite && !isPassed && left.length > 0 ? (
        <DialogButton
          {...shared}
          label={s('act')}
          title={s('act.title', { item: name })}
          form={bind(fields, { site, item })}
          send={(body) => postForm('/v1/health-checks/{no}/actions', { params: { no }, body })}
        />
      ) : null}
    </Stack>
  );
};
