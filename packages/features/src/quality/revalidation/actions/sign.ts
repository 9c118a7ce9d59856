/** Requests the customer's signature of the latest edition, and acts on the decision. */

import { policies } from '@perennial/domain/platform/approval/policies';
import { systemActor } from '@perennial/domain/scope/rules';
import { type Decision, followGate } from '@perennial/feature-kit/gate/follow';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { inBoth } from '../messages.ts';
import { isStale, scopeOf, submittedPack } from '../queries/pack.ts';
import { type Edition, type Revalidation, type RevalidationState, revalidationSubject } from '../rules.ts';
import { packSummary } from '../summary.ts';
import { signedMail } from './notify.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

/** Perennial is its author, so that an owner who submits it can sign it. */
const approvalOf = async (
  { store, now }: Deps,
  record: Revalidation,
  edition: Edition,
): Promise<ApprovalDraft> => {
  const { tenant, customer, no, siteName: site, product } = record;
  const { number, hash, version, conclusion } = edition;
  const { pack } = await submittedPack(store, record, edition);
  const statement = inBoth((t) =>
    t('statement', { no, site, product, version, conclusion: t(`conclusion.${conclusion}`) }),
  );
  return {
    tenant,
    customer,
    subject: { type: revalidationSubject, id: no },
    gate: 'report',
    title: `${site} · ${no}`.slice(-200),
    statement: { 'zh-CN': statement.zh, 'en': statement.en },
    summary: packSummary(pack),
    record: { type: revalidationSubject, id: no, version: number, hash },
    policy: policies.customer,
    author: { id: systemActor.id, name: 'Perennial' },
    openedAt: now(),
  };
};

export const followSignature = async (deps: Deps, record: Revalidation): Promise<void> => {
  const edition = record.editions.at(-1);
  if (record.state !== 'awaitingSignature' || !edition) return;
  const scope = scopeOf(record);
  const save = (
    action: string,
    fields: Partial<Edition>,
    stateOf: (old: Revalidation) => RevalidationState,
    deliveries: Delivery[] = [],
  ) =>
    deps.store.revalidations.update(scope, record.no, (old) => {
      const last = old.editions.at(-1);
      if (old.state !== record.state || last?.hash !== edition.hash || last.approval !== edition.approval)
        return undefined;
      const editions = old.editions.with(-1, { ...last, ...fields });
      return { record: { ...old, state: stateOf(old), editions, notifiedAt: undefined }, action, deliveries };
    });
  const onDecided = async ({ isApproved, signature }: Decision) => {
    if (isApproved && signature) {
      const signed = { by: signature.by.name, at: signature.at };
      const mail = await signedMail(deps, record, edition, signature.by);
      // A result that arrived just after the signature belongs in another edition.
      return save(
        'signed',
        { signed },
        ({ editedAt = 0 }) => (editedAt > signed.at ? 'open' : 'signed'),
        mail,
      );
    }
    const unsigned = (await isStale(deps.store, record)) ? 'withdrawn' : 'expired';
    const how = signature ? 'rejected' : unsigned;
    return save(how, { ended: { how, reason: signature?.reason } }, () => 'open');
  };
  await followGate(deps, scope, {
    approvalNo: edition.approval,
    draft: () => approvalOf(deps, record, edition),
    currentHash: () => edition.hash,
    onRequested: ({ no: approval }) => save('signature-requested', { approval }, ({ state }) => state),
    onDecided,
  });
};
