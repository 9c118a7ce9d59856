import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { fact, superseded } from '@perennial/feature-kit/gate/facts';
import { msg } from '@perennial/messages/message';
import type { IntakeDeps } from '../../api-deps.ts';
import type { Describe, GatesOf } from '../../gate.ts';
import { distribute } from '../training/api/index.ts';
import { trainingMessages } from '../training/messages.ts';
import { followDocument } from './actions/follow.ts';
import type { meta } from './meta.ts';
import { textOf } from './queries/content.ts';

/** The whole text is shown, because the signature is for all of it. */
const describeRevision: Describe = async (store, scope, { no: approval, subject, record }) => {
  const document = await store.documents.get(scope, subject.id);
  const revision = document?.revisions[record.version - 1];
  if (!document || !revision) return undefined;
  const { number, content, submission } = revision;
  if (
    ![submission?.waitsFor, submission?.review?.approval, submission?.approval?.approval].includes(approval)
  )
    return superseded;
  const text = await textOf(store, scope, document, revision);
  const { file, title, summary, causes, effectiveOn, retraining } = content;
  return (_, locale) => {
    const t = trainingMessages(locale);
    const path = `/v1/documents/${document.no}/revisions/${number}/file`;
    return [
      ...fact(t('field.title'), `${title} · ${t('revision', { number })}`),
      ...fact(t('field.summary'), summary, ...causes),
      ...fact(t('field.effectiveOn'), effectiveOn ?? t('onApproval')),
      ...fact(t('field.retraining'), t(retraining ? 'yes' : 'no')),
      ...fact(t('field.reviewer'), submission?.review?.name),
      ...(file
        ? [{ label: t('field.file'), lines: [], files: [{ name: file.name, path }] }]
        : fact(t('field.text'), text)),
    ];
  };
};

/** Moves a document on as soon as it is signed. The signature stands if this fails, and the background job retries. */
const afterSignature = async (deps: IntakeDeps, scope: Scope, { subject }: ApprovalRecord): Promise<void> => {
  try {
    const document = await deps.store.documents.get(vendorOf(scope), subject.id);
    if (document) await followDocument(deps, scope, document);
    await distribute(deps, scope, subject.id);
  } catch (err) {
    deps.logger.warn({ err, document: subject.id }, 'failed to update the signed document; will retry');
  }
};

export const gates: GatesOf<typeof meta> = {
  revision: {
    reserved: msg('document.ownGate'),
    facts: { permission: 'document.read', describe: describeRevision },
    afterSignature,
  },
};
