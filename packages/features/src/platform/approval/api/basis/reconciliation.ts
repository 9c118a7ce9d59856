import { readerOf } from '@perennial/compose/reconciliation/reader';
import { differencesIn, equalTotalsIn, limitsIn } from '@perennial/compose/reconciliation/sentences';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { capped, type Fact, fact } from '@perennial/feature-kit/gate/facts';
import type { DeliveryTranslate } from '@perennial/messages/delivery/pages';
import { reconciliationMessages } from '@perennial/messages/delivery/reconciliation';
import type { Locale } from '@perennial/messages/translate';
import type { Store } from '../../../../store.ts';

/** The figures that a summary has no room for: those that this approval signs, or else the current ones. */
export const reconciliationFacts = async (
  { migrationReports }: Pick<Store, 'migrationReports'>,
  { tenant }: Scope,
  { no, gate }: Pick<ApprovalRecord, 'no' | 'gate'>,
  report: MigrationReport | undefined,
): Promise<(d: DeliveryTranslate, locale: Locale) => Fact[]> => {
  if (!report?.reconciliation || gate === 'rollback-late') return () => [];
  const signed = (await migrationReports.measured(tenant, report.no, 'reconciliation')).find(
    ({ table }) => table === no,
  );
  const shown = signed?.reconciliation ?? report.reconciliation;
  return (d, locale) => {
    const [t, reader] = [reconciliationMessages(locale), readerOf(locale)];
    const query = new URLSearchParams({ run: report.no, lang: locale, ...(signed && { approval: no }) });
    return [
      {
        label: t('title'),
        lines: capped(
          d,
          [limitsIn, differencesIn, equalTotalsIn].flatMap((linesOf) => linesOf(shown, reader)),
        ),
        files: ['pdf', 'xlsx'].map((type) => ({
          name: `${t('title')} ${type.toUpperCase()}`,
          path: `/exports/reconciliation.${type}?${query}`,
        })),
      },
      ...fact(
        t('files'),
        ...capped(
          d,
          shown.files.map(({ name, sha256 }) => `${name} · ${sha256}`),
        ),
      ),
      ...fact(t('caveats'), ...capped(d, [...shown.limits, ...shown.notices].map(reader.evidence))),
    ];
  };
};
