import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { coversCustomer } from '@perennial/domain/delivery/distribution/rules';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { both } from '../training/messages.ts';
import { asOf } from './rules/steps.ts';
import { inEffectAt } from './rules.ts';

/** The signed revisions and the periodic reviews of the documents that the customer had at the time. */
export const documentEvidence: EvidenceSource = async ({
  store,
  scope,
  contract: { customer },
  asOf: now,
}) => {
  const [documents, assignments] = await Promise.all([
    store.documents.list(vendorOf(scope)),
    store.assignments.list(scope, { customer }),
  ]);
  const byItem = Map.groupBy(assignments.items, ({ item }) => item);
  return documents.items.flatMap((stored) => {
    const document = asOf(stored, now);
    const { no, audience, revisions, reviews } = document;
    const periods = (byItem.get(no) ?? []).flatMap((one) => one.periods);
    // An assignment is stored just after the approval, so a revision counts from the following hour.
    const had = (at: number): boolean =>
      periods.length === 0
        ? coversCustomer(audience, customer) && audience.roles.length === 0
        : periods.some(({ from, to = Infinity }) => from <= at + 3_600_000 && at < to);
    const common = { service: 'compliance', kind: 'document-review', link: `/documents/${no}` } as const;
    return [
      ...revisions.flatMap(({ number, content: { title }, effectiveAt: at }): Evidence | [] =>
        at === undefined || !had(at)
          ? []
          : {
              ...common,
              id: `document/${no}.${number}`,
              basis: 'signed',
              at,
              title: both((t) => t('evidence.revision', { no, title, number })),
            },
      ),
      ...reviews.flatMap(({ at }, i): Evidence | [] => {
        const title = inEffectAt(document, at)?.content.title;
        if (title === undefined || !had(at)) return [];
        const id = `document-review/${no}.${i + 1}`;
        return {
          ...common,
          id,
          basis: 'recorded',
          at,
          title: both((t) => t('evidence.review', { no, title })),
        };
      }),
    ];
  });
};

export const evidence: ServiceEvidence = { pieces: documentEvidence };
