/** How it went: cut-over, tickets, phases, and what people did. */
import type { MigrationReport, ReportCutover } from '@perennial/domain/migration/report/rules';
import { phaseNames } from '@perennial/i18n/migration';
import type { Block, Cell, Section } from '../document/model.ts';
import type { Sayer } from './say.ts';

const outcomeOf = ({ backedOut, endedAt }: ReportCutover, say: Sayer): Cell => {
  if (backedOut !== undefined) return { text: say.word('backedOut'), tone: 'bad', note: backedOut };
  return endedAt === undefined
    ? { text: say.word('underWay'), tone: 'open' }
    : { text: say.word('succeeded'), tone: 'good' };
};

export const cutoverSection = ({ cutovers }: MigrationReport, say: Sayer): Section => ({
  title: say.word('cutover'),
  lead: say.word('cutoverLead'),
  blocks: [
    cutovers.length === 0
      ? { kind: 'text', text: say.word('noCutover') }
      : {
          kind: 'table',
          columns: [
            { title: say.word('attempt'), share: 8 },
            { title: say.word('called'), share: 18 },
            { title: say.word('frozen'), share: 18 },
            { title: say.word('ended'), share: 18 },
            { title: say.word('downtime'), align: 'end', share: 14 },
            { title: say.word('outcome') },
          ],
          rows: cutovers.map((one) => [
            `${one.attempt}`,
            { text: say.at(one.calledAt), note: one.by },
            say.at(one.frozenAt),
            say.at(one.endedAt),
            say.span(one.downtimeMs),
            outcomeOf(one, say),
          ]),
        },
  ],
});

export const laterWritesSection = ({ laterWrites }: MigrationReport, say: Sayer): Section => ({
  title: say.word('laterWrites'),
  lead: say.word('laterWritesLead'),
  blocks: [
    laterWrites === undefined || laterWrites.length === 0
      ? { kind: 'text', text: say.word(laterWrites ? 'noLaterWrites' : 'neverInService') }
      : {
          kind: 'table',
          columns: [
            { title: say.word('table'), share: 40 },
            { title: say.word('state'), share: 40 },
            { title: say.word('rows'), align: 'end' },
          ],
          rows: laterWrites.map(({ table, state, rows }) => [
            table === undefined ? say.word('allTables') : { text: table, code: true },
            say.name('later', state),
            say.count(rows),
          ]),
        },
  ],
});

export const issuesSection = ({ issues }: MigrationReport, say: Sayer): Section => ({
  title: say.word('issues'),
  blocks: [
    issues.length === 0
      ? { kind: 'text', text: say.word('noIssues') }
      : {
          kind: 'table',
          columns: [
            { title: say.word('ticket'), share: 12 },
            { title: say.word('about'), share: 26 },
            { title: say.word('titleOf'), share: 44 },
            { title: say.word('state') },
          ],
          rows: issues.map(({ ticket, kind, about, title, state }) => [
            ticket ?? '–',
            { text: say.name('issue', kind), note: about },
            title,
            say.name('ticket', state),
          ]),
        },
  ],
});

export const timelineSection = ({ phases, deeds, asOf }: MigrationReport, say: Sayer): Section => {
  const names = phaseNames[say.lang];
  const figure: Block = {
    kind: 'spans',
    caption: say.word('timeline'),
    spans: phases.map(({ phase, startedAt, endedAt = asOf, tookMs, late }) => ({
      label: names[phase],
      from: Date.parse(startedAt),
      to: Date.parse(endedAt),
      value: say.span(tookMs),
      ...(late ? { tone: 'bad' as const } : {}),
    })),
  };
  const table: Block = {
    kind: 'table',
    columns: [
      { title: say.word('phase'), share: 26 },
      { title: say.word('startedAt'), share: 24 },
      { title: say.word('planned'), align: 'end', share: 18 },
      { title: say.word('actual'), align: 'end', share: 18 },
      { title: '', align: 'end' },
    ],
    rows: phases.map(({ phase, startedAt, plannedMs, dueAt, tookMs, late }) => [
      names[phase],
      say.at(startedAt),
      dueAt === undefined ? say.span(plannedMs) : { text: say.span(plannedMs), note: `→ ${say.at(dueAt)}` },
      say.span(tookMs),
      late ? { text: say.word('late'), tone: 'bad' } : say.word('inTime'),
    ]),
  };
  const done: Block = {
    kind: 'table',
    caption: say.word('deeds'),
    columns: [
      { title: say.word('at'), share: 24 },
      { title: say.word('by'), share: 18 },
      { title: say.word('what'), share: 22 },
      { title: say.word('reason') },
    ],
    rows: deeds.map(({ at, by, kind, about, reason }) => [
      say.at(at),
      by,
      { text: say.name('deed', kind), ...(about === undefined ? {} : { note: about }) },
      reason ?? '–',
    ]),
  };
  return {
    title: say.word('timeline'),
    lead: say.word('timelineLead'),
    blocks: phases.length === 0 ? [done] : [figure, table, done],
  };
};
