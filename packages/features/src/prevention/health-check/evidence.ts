import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import type { Prevention } from '@perennial/domain/contracts/quarterly-report/prevention/rules';
import { inBoth } from '@perennial/messages/customers/contract-year';
import type { EvidenceSource, FiguresQuery, ServiceEvidence } from '../../platform/evidence/source.ts';
import { completesObligation } from './rules/obligation.ts';
import { countOutcomes } from './rules.ts';

const healthCheckEvidence: EvidenceSource = async ({ store, scope, contract }) => {
  const { items } = await store.healthChecks.list(scope, { contract: contract.id, state: 'sent' });
  return items.flatMap((check): Evidence | [] => {
    const { no, key, openedAt, signature, results } = check;
    if (!signature) return [];
    return {
      id: `health-check/${no}`,
      service: 'operations',
      basis: 'signed',
      at: signature.at,
      kind: completesObligation(check) ? 'health-check' : undefined,
      about: key.startsWith('due/') ? Number(key.slice(4)) : openedAt,
      title: inBoth((t) => t('evidence.healthCheck', { no, ...countOutcomes(results) })),
      link: `/health-checks/${no}`,
    };
  });
};

const figures = async ({ store, scope, contract, from, to }: FiguresQuery): Promise<Prevention> => {
  const within = (at = Infinity): boolean => from <= at && at < to;
  const checks = await store.healthChecks.list(scope, { contract: contract.id, state: 'sent' });
  const plan = await store.healthCheckPlans.get(scope, contract.id);
  const sent = checks.items.filter(({ signature }) => within(signature?.at));
  const followedUp = sent.flatMap(({ results, actions }) =>
    results.flatMap(({ site, items }) =>
      items.filter(
        ({ id, outcome }) =>
          outcome === 'failed' && actions.some((one) => one.site === site && one.item === id),
      ),
    ),
  );
  const items = countOutcomes(sent.flatMap(({ results }) => results));
  return {
    healthChecks: sent.length,
    healthChecksMissed: plan?.missed.filter(within).length ?? 0,
    itemsChecked: items.passed + items.failed,
    itemsInconclusive: items.inconclusive,
    findings: items.failed,
    findingsFollowedUp: followedUp.length,
  };
};

export const evidence: ServiceEvidence = { pieces: healthCheckEvidence, figures };
