/** The facts that follow the sentence of a migration's approval: row counts, what is compared and what is not. */

import type { Caveats } from '@perennial/domain/delivery/migration/coverage/rules';
import { reasonIn } from '@perennial/domain/delivery/migration/draft/reasons';
import type { ReportScope } from '@perennial/domain/delivery/migration/report/rules';
import type { RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import { labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import { evidenceIn } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { storedIn } from '@perennial/messages/stored/read';
import type { Locale } from '@perennial/messages/translate';

/** `rehearsed`: the counts are a rehearsal's, not the load's. */
export type StatementFacts = {
  rows?: RowCounts | undefined;
  rehearsed: boolean;
  scope?: ReportScope | undefined;
};

/** Translates the reasons that a draft writes. */
export const exclusionReason = (lang: Locale, kind: string, reason: string): string =>
  reasonIn(lang, kind === 'features' || kind === 'sequences' ? storedIn(lang, reason) : reason);

const maxLength = 1_100;
/** One long sentence must not crowd out the exclusions. */
const maxCaveat = 220;

/** Lists are shortened until the text fits into a statement; notices go first, and what is left out is counted. */
export const statementFacts = (lang: Locale, { rows, rehearsed, scope }: StatementFacts): string[] => {
  const t = mailMessages(lang);
  const counts = rows ? [t('statement.rows', { ...rows, source: rehearsed ? 'rehearsal' : 'load' })] : [];
  const { counts: objects = [], limits = [], notices = [] } = scope?.coverage ?? {};
  const covered = objects
    .filter(({ kind }) => kind !== 'features')
    .map(({ kind, compared, derived = 0, total }) =>
      t('statement.share', {
        compared: compared + derived,
        total,
        objects: labelOrId(lang, 'databaseObject', kind),
      }),
    );
  const sentences = (max: number): string[] => {
    const cut = (items: readonly string[], most = max): string[] =>
      items.length > most
        ? [...items.slice(0, most), t('statement.more', { count: items.length - most })]
        : [...items];
    const group = (kind: string, names: readonly string[]): string =>
      `${labelOrId(lang, 'databaseObject', kind)} ${cut(names).join(t('format.listComma'))}`.trimEnd();
    const excluded = (scope?.excluded ?? []).map(
      ({ kind, names, reason }) => `${group(kind, names)} (${exclusionReason(lang, kind, reason)})`,
    );
    const notCarried = (scope?.notCarried ?? []).map(({ kind, names }) => group(kind, names));
    const brief = (text: string): string =>
      Number.isFinite(max) && text.length > maxCaveat ? `${text.slice(0, maxCaveat).toWellFormed()}…` : text;
    const prose = (caveats: Caveats['limits'], most = max): string =>
      cut(
        caveats.map((caveat) => brief(findingIn(lang, evidenceIn(caveat)))),
        most,
      ).join(lang === 'en' ? ' ' : '');
    return [
      ...(limits.length > 0 ? [t('statement.limited', { list: prose(limits) })] : []),
      ...(excluded.length > 0
        ? [t('statement.excluded', { list: cut(excluded).join(t('statement.semicolon')) })]
        : []),
      ...(notCarried.length > 0
        ? [t('statement.notMigrated', { list: notCarried.join(t('statement.semicolon')) })]
        : []),
      ...(covered.length > 0 ? [t('statement.covered', { list: covered.join(t('format.listComma')) })] : []),
      ...(notices.length > 0 ? [t('statement.notices', { list: prose(notices, Math.floor(max / 5)) })] : []),
      ...(Number.isFinite(max) ? [t('statement.seeReport')] : []),
    ];
  };
  const fitting = [Number.POSITIVE_INFINITY, 20, 10, 5, 2, 1]
    .map(sentences)
    .find((one) => one.join(' ').length <= maxLength);
  return [...counts, ...(fitting ?? sentences(0))];
};
