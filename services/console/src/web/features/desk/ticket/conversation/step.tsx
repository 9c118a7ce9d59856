/** What was entered at a step. It comes from the event, so earlier attempts stay readable after a rollback or reopening. */
import { Badge, Group } from '@mantine/core';
import type { NameOf } from '@perennial/compose/notice';
import type { ChangeRecord, NextStep } from '@perennial/domain/desk/ticket/commands/rules';
import type { CheckResult, Fix } from '@perennial/domain/desk/ticket/record/rules';
import type { Translate } from '../../../../i18n/hooks.ts';
import type { Fact } from '../../../../parts/facts.tsx';
import { When } from '../../../../parts/instant.tsx';
import type { TimelineEvent } from '../queries.ts';
import { Stars } from './stars.tsx';

export const textIn = ({ data }: TimelineEvent, key: string): string => {
  const value = data[key];
  return typeof value === 'string' ? value : '';
};

type Changed = { '/fix': Fix; '/changeRecord': ChangeRecord };

const changeOf = <Path extends keyof Changed>({ changes }: TimelineEvent, path: Path) =>
  (changes.find((change) => change.path === path) ?? {}) as {
    old?: Changed[Path] | null;
    new?: Changed[Path] | null;
  };

const changeRecordRows = (t: Translate, event: TimelineEvent): Fact[] => {
  const record = changeOf(event, '/changeRecord').new;
  if (!record) return [];
  if ('noChange' in record) return [[t('ticketForm.noChange'), record.noChange]];
  return [
    [t('ticketForm.whatChanged'), record.what],
    [t('ticketForm.impact'), record.impact],
    [t('ticketForm.prevention'), record.prevention],
  ];
};

const resultColors = { pass: 'green', fail: 'red', inconclusive: 'gray' } as const;

const checkRows = (t: Translate, event: TimelineEvent): Fact[] => {
  const { old, new: fix } = changeOf(event, '/fix');
  const checks = fix?.checks.slice(old?.checks.length ?? 0) ?? ((event.data.checks ?? []) as CheckResult[]);
  return checks.map(({ kind, result, check, note, evidence }) => [
    t(`checkKind.${kind}`),
    <Group key={kind} gap={8}>
      <Badge size="sm" variant="light" color={resultColors[result]}>
        {t(`checkResult.${result}`)}
      </Badge>
      {[check, note, evidence].filter(Boolean).join(' · ')}
    </Group>,
  ]);
};

/** Undefined for an event at which nothing was entered. */
export const stepOf = (
  t: Translate,
  event: TimelineEvent,
  nameOf: NameOf,
): { text: string; rows: Fact[] } | undefined => {
  const text = (key: string): string => textIn(event, key);
  switch (event.kind) {
    case 'responded': {
      const steps = ((event.data.nextSteps ?? []) as NextStep[]).map(
        ({ what, owner, by }): Fact => [
          t('ticketForm.nextStep'),
          <>
            {what} · {nameOf('people', owner) ?? owner} · <When at={new Date(by).toISOString()} />
          </>,
        ],
      );
      return {
        text: text('plan'),
        rows: [
          [t('ticketForm.rollback'), text('rollback')],
          [t('ticketForm.replacement'), text('replacement')],
          [t('timeline.noMeasure'), text('none')],
          ...steps,
        ],
      };
    }
    case 'workaround-applied':
      return { text: text('what'), rows: [[t('ticketForm.confirmedBy'), text('confirmedBy')]] };
    case 'fix-proposed': {
      const rollback = changeOf(event, '/fix').new?.rollback;
      return {
        text: text('summary'),
        rows: [
          [
            t('ticketForm.rollbackPlan'),
            rollback && ('step' in rollback ? rollback.step : rollback.instructions),
          ],
          ...changeRecordRows(t, event),
        ],
      };
    }
    case 'checks-recorded':
      return { text: '', rows: checkRows(t, event) };
    case 'accepted': {
      const { rating } = event.data;
      const rows: Fact[] =
        typeof rating === 'number' ? [[t('ticket.rating'), <Stars key="rating" rating={rating} />]] : [];
      return text('note') || rows.length > 0 ? { text: text('note'), rows } : undefined;
    }
    case 'closed': {
      const rows = changeRecordRows(t, event);
      return text('note') || rows.length > 0 ? { text: text('note'), rows } : undefined;
    }
    case 'reopened':
      return { text: event.reason ?? '', rows: [] };
    default:
      return undefined;
  }
};
