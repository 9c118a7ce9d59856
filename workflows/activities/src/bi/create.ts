import type { ConnectorHost } from '@perennial/connectors/ports';
import { runBatch } from '@perennial/connectors/probe/batch';
import { refusal } from '@perennial/connectors/probe/run';
import type { ReportJobActivities } from '@perennial/definitions/background/contract';
import type { RunQueries } from '@perennial/domain/probe/batch';
import { systemActor } from '@perennial/domain/scope/rules';
import { followAnnualReview } from '@perennial/features/annual-review/actions/follow';
import { followAssessment } from '@perennial/features/assessment/actions/follow';
import { type DeliveryDeps, deliverIfDue } from '@perennial/features/bi/actions/deliver';
import { withHeartbeat } from '../migration/heartbeat.ts';

type Given = Omit<DeliveryDeps, 'runQueries'> & { connectors: ConnectorHost };

export const queryRunner =
  ({ store, connectors }: Pick<Given, 'store' | 'connectors'>): RunQueries =>
  async ({ tenant, site: id, queries }) => {
    const site = await store.registers.get({ tenant, actor: systemActor, requestId: id }, 'sites', id);
    if (!site) return queries.map(() => refusal(`Site ${id} does not exist.`));
    return runBatch(connectors, { tenant, site, signed: () => store.checkSets.signed(tenant, id) }, queries);
  };

export const biActivities = (given: Given): ReportJobActivities => {
  const deps = { ...given, runQueries: queryRunner(given), wake: () => {} };
  return {
    deliverDashboard: (job) => withHeartbeat(() => deliverIfDue(deps, job)),
    followAnnualReview: (job) => withHeartbeat(() => followAnnualReview(deps, job)),
    followAssessment: (job) => withHeartbeat(() => followAssessment(deps, job)),
  };
};
