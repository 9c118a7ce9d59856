/** What is done about the figures, and who has looked at how they came about. */

import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import { markKinds } from '@perennial/domain/platform/oversight/rules';
import type { Cell, Section } from '../page/model.ts';
import { emptyText, tableOr } from '../page/sections.ts';
import type { Formatter } from './format.ts';

type Action = NonNullable<QuarterlyReport['actions']>[number];

const stateOf = ({ state, overdue, outcome }: Action, fmt: Formatter): Cell => {
  if (overdue) return { text: fmt.t('overdue'), tone: 'bad' };
  const note = outcome === undefined ? {} : { note: outcome };
  return { text: fmt.t(`improvementState.${state}`), tone: state === 'done' ? 'good' : 'open', ...note };
};

export const actionsSection = ({ actions = [] }: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('actions'),
  lead: fmt.t('actionsLead'),
  blocks: [
    tableOr(fmt.t('noActions'), {
      columns: [
        { title: fmt.t('no'), share: 9 },
        { title: fmt.t('action'), share: 39 },
        { title: fmt.t('owner'), share: 14 },
        { title: fmt.t('dueOn'), share: 12 },
        { title: fmt.t('state') },
      ],
      rows: actions.map((action) => {
        const { no, what, because, owner, dueOn } = action;
        const said = because === undefined ? what : { text: what, note: because };
        return [no, said, owner.name, dueOn, stateOf(action, fmt)];
      }),
    }),
  ],
});

export const oversightSection = ({ oversight }: QuarterlyReport, fmt: Formatter): Section => {
  const { kinds = [], tickets = [] } = oversight ?? {};
  const rows = kinds.map(({ kind, marked, drawn }) => {
    const reviews = tickets
      .filter(({ marks }) => marks.some((mark) => mark.kind === kind))
      .flatMap(({ review }) => review ?? []);
    const findings = reviews.filter(({ verdict }) => verdict === 'finding').length;
    return [fmt.t(`reviewTrigger.${kind}`), ...[marked, drawn, reviews.length, findings].map(fmt.count)];
  });
  if (oversight && kinds.every(({ marked }) => marked === 0))
    return { title: fmt.t('oversight'), appendix: true, blocks: [emptyText(fmt.t('noOversight'))] };
  const reviewed = tickets.filter(({ review }) => review !== undefined).length;
  return {
    title: fmt.t('oversight'),
    appendix: true,
    lead: fmt.t('oversightLead'),
    together: true,
    blocks: [
      {
        kind: 'table',
        columns: [
          { title: fmt.t('trigger'), share: 32 },
          ...(['marked', 'sampled', 'reviewed', 'findings'] as const).map(
            (code) => ({ title: fmt.t(code), align: 'end' }) as const,
          ),
        ],
        rows:
          rows.length === 0
            ? markKinds.map((kind) => [fmt.t(`reviewTrigger.${kind}`), '–', '–', '–', '–'])
            : rows,
      },
      ...(tickets.length === 0
        ? []
        : ([
            {
              kind: 'text',
              text: `${fmt.t('sampled')}: ${tickets.map(({ ticket }) => ticket).join(', ')}. ${fmt.t('reviewed')}: ${reviewed} / ${tickets.length}.`,
            },
          ] satisfies Section['blocks'])),
    ],
  };
};
