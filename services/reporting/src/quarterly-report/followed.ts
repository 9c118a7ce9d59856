/** What is done about the figures, and who has looked at how they came about. */
import { markKinds } from '@perennial/domain/oversight/rules';
import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Cell, Section } from '../document/model.ts';
import { tableOr } from './blocks.ts';
import type { Sayer } from './say.ts';

type Action = NonNullable<QuarterlyReport['actions']>[number];

const stateOf = ({ state, overdue, outcome }: Action, say: Sayer): Cell => {
  if (overdue) return { text: say.word('overdue'), tone: 'bad' };
  const note = outcome === undefined ? {} : { note: outcome };
  return { text: say.word(`state.${state}`), tone: state === 'done' ? 'good' : 'open', ...note };
};

export const actionsSection = ({ actions = [] }: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('actions'),
  lead: say.word('actionsLead'),
  blocks: [
    tableOr(say.word('noActions'), {
      columns: [
        { title: say.word('no'), share: 9 },
        { title: say.word('action'), share: 39 },
        { title: say.word('owner'), share: 14 },
        { title: say.word('dueOn'), share: 12 },
        { title: say.word('state') },
      ],
      rows: actions.map((action) => {
        const { no, what, because, owner, dueOn } = action;
        const said = because === undefined ? what : { text: what, note: because };
        return [no, said, owner.name, dueOn, stateOf(action, say)];
      }),
    }),
  ],
});

export const oversightSection = ({ oversight }: QuarterlyReport, say: Sayer): Section => {
  const { kinds = [], tickets = [] } = oversight ?? {};
  const rows = kinds.map(({ kind, marked, drawn }) => {
    const reviews = tickets
      .filter(({ marks }) => marks.some((mark) => mark.kind === kind))
      .flatMap(({ review }) => review ?? []);
    const findings = reviews.filter(({ verdict }) => verdict === 'finding').length;
    return [say.word(`mark.${kind}`), ...[marked, drawn, reviews.length, findings].map(say.count)];
  });
  const reviewed = tickets.filter(({ review }) => review !== undefined).length;
  return {
    title: say.word('oversight'),
    lead: say.word('oversightLead'),
    together: true,
    blocks: [
      {
        kind: 'table',
        columns: [
          { title: say.word('mark'), share: 32 },
          ...(['marked', 'drawn', 'reviewed', 'findings'] as const).map(
            (word) => ({ title: say.word(word), align: 'end' }) as const,
          ),
        ],
        rows:
          rows.length === 0 ? markKinds.map((kind) => [say.word(`mark.${kind}`), '–', '–', '–', '–']) : rows,
      },
      ...(tickets.length === 0
        ? []
        : ([
            {
              kind: 'text',
              text: `${say.word('drawn')}: ${tickets.map(({ ticket }) => ticket).join(', ')}. ${say.word('reviewed')}: ${reviewed} / ${tickets.length}.`,
            },
          ] satisfies Section['blocks'])),
    ],
  };
};
