import { isEventful } from '@perennial/domain/delivery/upgrade/report/attempts';
import type { ReportedSite } from '@perennial/domain/delivery/upgrade/report/report';
import { explain } from '@perennial/messages/delivery/explain';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { fromField } from '@perennial/messages/plain';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Cell, Section } from '../page/model.ts';
import { tableOr } from '../page/sections.ts';
import type { UpgradeFormatter } from './format.ts';

/** Omitted if every site went through at its first attempt. */
export const attemptSections = (sites: readonly ReportedSite[], fmt: UpgradeFormatter): Section[] => {
  const { u, t, lang, at } = fmt;
  const rows = sites.flatMap(({ site, attempts = [] }) =>
    (isEventful(attempts) ? attempts : []).map(
      ({ startedAt, endedAt, outcome, downtimeMs, reason, ...code }): Cell[] => [
        fmt.site(site),
        `${at(startedAt)} – ${endedAt === undefined ? '' : at(endedAt)}`,
        {
          ...(outcome === 'postponed'
            ? { text: u('postponed') }
            : fmt.state('siteState', outcome ?? 'running')),
          note:
            reason &&
            explain(
              deliveryMessages(lang),
              findingIn(lang, fromField('reason', { ...code, reason }), 'console'),
            ),
        },
        fmt.span(downtimeMs || undefined),
      ],
    ),
  );
  if (rows.length === 0) return [];
  const table = tableOr(u('none'), {
    columns: [
      { title: u('site'), share: 18 },
      { title: t('period'), share: 22 },
      { title: t('outcome'), share: 46 },
      { title: u('downtime'), align: 'end' },
    ],
    rows,
  });
  return [{ title: u('attempts'), blocks: [table] }];
};
