import { trainingMessages } from '@perennial/messages/training';
import { textOf } from '@perennial/store/document/content';
import { type Describe, fact, superseded } from './facts.ts';

/** The whole text is shown, because the signature is for all of it. */
export const describeRevision: Describe = async (store, scope, { no: approval, subject, record }) => {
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
