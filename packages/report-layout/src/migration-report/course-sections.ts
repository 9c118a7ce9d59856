/** How it went: cut-over, tickets, phases, and what people did. */

import type { MigrationReport, ReportCutover } from '@perennial/domain/delivery/migration/report/rules';
import type { Block, Cell, Section } from '../page/model.ts';
import { emptyText } from '../page/sections.ts';
import type { Formatter } from './format.ts';

const outcomeOf = ({ backedOut, endedAt }: ReportCutover, fmt: Formatter): Cell => {
  if (backedOut !== undefined) return { text: fmt.t('backedOut'), tone: 'bad', note: backedOut };
  return endedAt === undefined
    ? { text: fmt.t('inProgress'), tone: 'open' }
    : { text: fmt.t('succeeded'), tone: 'good' };
};

export const cutoverSection = ({ cutovers }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('cutover'),
  lead: fmt.t('cutoverLead'),
  blocks: [
    cutovers.length === 0
      ? emptyText(fmt.t('noCutover'))
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('attempt'), share: 8 },
            { title: fmt.t('requested'), share: 18 },
            { title: fmt.t('frozen'), share: 18 },
            { title: fmt.t('ended'), share: 18 },
            { title: fmt.t('downtime'), align: 'end', share: 14 },
            { title: fmt.t('outcome') },
          ],
          rows: cutovers.map((one) => [
            `${one.attempt}`,
            { text: fmt.at(one.calledAt), note: fmt.person(one.by) },
            fmt.at(one.frozenAt),
            fmt.at(one.endedAt),
            fmt.span(one.downtimeMs),
            outcomeOf(one, fmt),
          ]),
        },
  ],
});

export const laterWritesSection = ({ laterWrites }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('postCutoverWrites'),
  lead: fmt.t('postCutoverWritesLead'),
  blocks: [
    laterWrites === undefined || laterWrites.length === 0
      ? emptyText(fmt.t(laterWrites ? 'noPostCutoverWrites' : 'neverLive'))
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('table'), share: 40 },
            { title: fmt.t('state'), share: 40 },
            { title: fmt.t('rows'), align: 'end' },
          ],
          rows: laterWrites.map(({ table, state, rows }) => [
            table === undefined ? fmt.t('allTables') : { text: table, code: true },
            fmt.name('postCutoverWrite', state),
            fmt.count(rows),
          ]),
        },
  ],
});

export const issuesSection = ({ issues }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('issues'),
  blocks: [
    issues.length === 0
      ? emptyText(fmt.t('noIssues'))
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('ticket'), share: 12 },
            { title: fmt.t('about'), share: 26 },
            { title: fmt.t('ticketTitle'), share: 44 },
            { title: fmt.t('state') },
          ],
          rows: issues.map(({ ticket, kind, about, title, state }) => [
            ticket ?? '–',
            { text: fmt.name('issueKind', kind), note: about },
            title,
            fmt.name('ticketState', state),
          ]),
        },
  ],
});

export const timelineSection = ({ phases, deeds, asOf }: MigrationReport, fmt: Formatter): Section => {
  const figure: Block = {
    kind: 'spans',
    caption: fmt.t('timeline'),
    spans: phases.map(({ phase, startedAt, endedAt = asOf, tookMs, late }) => ({
      label: fmt.name('migrationPhase', phase),
      from: Date.parse(startedAt),
      to: Date.parse(endedAt),
      value: fmt.span(tookMs),
      ...(late ? { tone: 'bad' as const } : {}),
    })),
  };
  const table: Block = {
    kind: 'table',
    columns: [
      { title: fmt.t('phase'), share: 26 },
      { title: fmt.t('startedAt'), share: 24 },
      { title: fmt.t('planned'), align: 'end', share: 18 },
      { title: fmt.t('actual'), align: 'end', share: 18 },
      { title: '', align: 'end' },
    ],
    rows: phases.map(({ phase, startedAt, plannedMs, dueAt, tookMs, late }) => [
      fmt.name('migrationPhase', phase),
      fmt.at(startedAt),
      dueAt === undefined ? fmt.span(plannedMs) : { text: fmt.span(plannedMs), note: `→ ${fmt.at(dueAt)}` },
      fmt.span(tookMs),
      late ? { text: fmt.t('late'), tone: 'bad' } : fmt.t('onTime'),
    ]),
  };
  const done: Block = {
    kind: 'table',
    caption: fmt.t('actions'),
    columns: [
      { title: fmt.t('time'), share: 24 },
      { title: fmt.t('by'), share: 18 },
      { title: fmt.t('action'), share: 22 },
      { title: fmt.t('reason') },
    ],
    rows: deeds.map(({ at, by, kind, about, reason }) => [
      fmt.at(at),
      fmt.person(by),
      { text: fmt.name('migrationEvent', kind), ...(about === undefined ? {} : { note: about }) },
      reason ?? '–',
    ]),
  };
  return {
    title: fmt.t('timeline'),
    lead: fmt.t('timelineLead'),
    blocks: phases.length === 0 ? [done] : [figure, table, done],
  };
};
