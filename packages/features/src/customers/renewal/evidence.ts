import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { endOf } from '@perennial/store/contracts/contract/effective';
import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { renewalMessages } from './messages.ts';
import { lossOf } from './queries/loss.ts';
import { latestRenewal, nextContractOf } from './queries/next.ts';

/** The next contract, or the loss of the customer, ends the reminders to renew. */
const pieces: EvidenceSource = async ({ store, scope, contract }) => {
  const piece = (code: 'renewed' | 'lost', id: string, at: number, basis: Evidence['basis']): Evidence => ({
    id: `${code}/${id}`,
    service: 'improvement',
    kind: 'renewal',
    basis,
    at,
    about: endOf(contract) - 1,
    title: {
      zh: renewalMessages('zh-CN')(`evidence.${code}`),
      en: renewalMessages('en')(`evidence.${code}`),
    },
    link: `/contracts/${id}`,
  });
  const next = await nextContractOf(store, scope, contract);
  if (!next) {
    const loss = await lossOf(store, scope, contract.customer);
    return loss ? [piece('lost', contract.id, loss.openedAt, 'entered')] : [];
  }
  const { items: reviews } = await store.annualReviews.list(scope, {
    contract: contract.id,
    state: 'accepted',
  });
  const [first] = await store.contracts.versions(scope, next.id);
  // An accepted review is its own evidence.
  if (!first || reviews.some(({ draft }) => draft?.id !== contract.id)) return [];
  const isConfirmed = (await latestRenewal(store, scope, contract.id))?.state === 'confirmed';
  return [piece('renewed', next.id, first.createdAt, isConfirmed ? 'signed' : 'entered')];
};

export const evidence: ServiceEvidence = { pieces };
