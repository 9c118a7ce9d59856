import { upgradeReportMessages } from '@perennial/messages/delivery/upgrade-report';
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import type { Locale } from '@perennial/messages/translate';
import { formatter } from '../migration-report/format.ts';
import type { NameOf } from '../page/model.ts';

/** The migration report's formatter, with the upgrade report's own texts as `u`. */
export const upgradeFormatter = (lang: Locale, nameOf: NameOf) => {
  const fmt = formatter(lang, nameOf);
  return {
    ...fmt,
    u: upgradeReportMessages(lang),
    l: layoutMessages(lang),
    at: (instant: number): string => fmt.at(new Date(instant).toISOString()),
    site: (id: string): string => nameOf('site', id),
  };
};
export type UpgradeFormatter = ReturnType<typeof upgradeFormatter>;
