/** What was wanted, by which mapping, and what trying it out has shown. */

import type { MigrationReport, ReportRequirement } from '@perennial/domain/delivery/migration/report/rules';
import { inLocale } from '@perennial/messages/translate';
import type { Cell, Section } from '../page/model.ts';
import { emptyText } from '../page/sections.ts';
import type { Formatter } from './format.ts';

const resultOf = ({ verdict, accepted }: ReportRequirement, fmt: Formatter): Cell => {
  if (verdict === null) return { text: fmt.t('manualReview'), tone: 'open' };
  if (accepted === undefined) return fmt.state('verdict', verdict);
  return { text: fmt.t('riskAccepted'), tone: 'open', note: accepted.join(', ') };
};

export const requirementsSection = ({ requirements }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('requirements'),
  lead: fmt.t('requirementsLead'),
  blocks: [
    requirements.length === 0
      ? emptyText(fmt.t('noRequirements'))
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('requirement'), share: 48 },
            { title: fmt.t('shownBy'), share: 34 },
            { title: fmt.t('result') },
          ],
          rows: requirements.map((one) => [
            { text: inLocale(one, fmt.lang), note: one.id },
            { text: one.shownBy.join(', ') || '–', code: true },
            resultOf(one, fmt),
          ]),
        },
  ],
});

export const mappingSection = ({ plans, mapping }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('mapping'),
  lead: fmt.t('mappingLead'),
  blocks: [
    {
      kind: 'table',
      columns: [
        { title: fmt.t('version'), share: 8 },
        { title: fmt.t('hash'), share: 42 },
        { title: fmt.t('since'), share: 20 },
        { title: fmt.t('by'), share: 14 },
        { title: fmt.t('reason') },
      ],
      rows: plans.map(({ version, hash, at, by, reason }) => [
        `${version}`,
        { text: hash, code: true },
        fmt.at(at),
        fmt.person(by),
        reason ?? '–',
      ]),
    },
    {
      kind: 'table',
      columns: [
        { title: fmt.t('from'), share: 22 },
        { title: fmt.t('into'), share: 26 },
        { title: fmt.t('columns'), align: 'end', share: 10 },
        { title: fmt.t('rules'), align: 'end', share: 8 },
        { title: fmt.t('lossy') },
      ],
      rows: mapping.map(({ from, to, columns, sameName, rules, lossy }) => [
        { text: from, code: true },
        { text: to.join(', '), code: true },
        sameName
          ? `${columns > 0 ? `${fmt.count(columns)} + ` : ''}${fmt.t('sameName')}`
          : fmt.count(columns),
        fmt.count(rules),
        lossy.map(({ column, why }) => `${column}: ${why}`).join('; ') || '–',
      ]),
    },
  ],
});

export const rehearsalsSection = ({ rehearsals }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('rehearsals'),
  blocks: [
    rehearsals.length === 0
      ? emptyText(fmt.t('noRehearsals'))
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('rehearsal'), share: 14 },
            { title: fmt.t('endedAt'), share: 30 },
            { title: fmt.t('rows'), align: 'end', share: 18 },
            { title: fmt.t('took'), align: 'end', share: 18 },
            { title: fmt.t('result'), align: 'end' },
          ],
          rows: rehearsals.map(({ number, endedAt, rows, tookMs, verdict }) => [
            `${number}`,
            fmt.at(endedAt),
            fmt.count(rows),
            fmt.span(tookMs),
            fmt.state('verdict', verdict),
          ]),
        },
  ],
});
