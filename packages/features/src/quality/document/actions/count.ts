import { isInAudience } from '@perennial/domain/delivery/distribution/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TrainingDeps } from '../../training/actions/deps.ts';
import { membersOf } from '../../training/queries/facts.ts';
import { type ControlledDocument, effectiveOf } from '../rules.ts';

/**
 * An effective revision of security or data-protection material draws one unit of compliance from each customer that
 * has a reader. It is never refused. A regulation change has already drawn for the revisions that it causes.
 */
export const countRevision = async (
  { store, now }: Pick<TrainingDeps, 'store' | 'now'>,
  scope: Scope,
  document: ControlledDocument,
): Promise<void> => {
  const { tenant, no, type, audience, counted } = document;
  const revision = effectiveOf(document);
  if (!revision || revision.number === counted) return;
  const { number, content, effectiveAt: openedAt = now() } = revision;
  const draws =
    (type === 'security-policy' || type === 'data-protection') &&
    !content.causes.some((cause) => cause.startsWith('regulation/'));
  const readers = draws
    ? (await membersOf(store, scope, now())).filter((one) => isInAudience(audience, one))
    : [];
  await store.documents.update(
    scope,
    no,
    (old) =>
      old.counted === number ? undefined : { record: { ...old, counted: number }, action: 'distributed' },
    async (session) => {
      const draw = { tenant, no: `${no}.${number}`, openedAt, metered: true } as const;
      const work = { service: 'compliance', kind: 'compliance' } as const;
      for (const customer of new Set(readers.flatMap((one) => one.customer ?? [])))
        await store.draws.settle(session, { ...draw, customer, work }, true);
    },
  );
};
