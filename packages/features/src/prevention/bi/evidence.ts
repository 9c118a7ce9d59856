import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { underOneContract } from '../../platform/evidence/one-contract.ts';
import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { inBoth } from './messages.ts';

/** Measured reports that the vendor has sent to the customer. Each dashboard gives its first of each month. */
export const reportEvidence: EvidenceSource = async ({ store, scope, from, to }) => {
  const pieces = new Map<string, Evidence>();
  for (let cursor: string | undefined; ;) {
    const page = await store.dashboardReports.list(scope, {
      sharing: 'everyone',
      side: 'vendor',
      limit: 50,
      ...(cursor && { cursor }),
    });
    for (const { no, dashboard, name, deliveredAt: at, results } of page.items) {
      if (at === undefined || at < from || at >= to) continue;
      pieces.set(`${dashboard}/${results.to.slice(0, 7)}`, {
        id: `dashboard-report/${no}`,
        service: 'reports',
        basis: 'measured',
        at,
        site: results.site,
        title: inBoth((t) => t('evidence.delivered', { name })),
        link: `/dashboards/reports/${no}`,
      });
    }
    cursor = page.nextCursor;
    if (cursor === undefined || page.items.some(({ openedAt }) => openedAt < from))
      return [...pieces.values()];
  }
};

export const evidence: ServiceEvidence = { pieces: underOneContract(reportEvidence) };
