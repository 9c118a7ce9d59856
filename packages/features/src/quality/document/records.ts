import { byOwnerField, labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type ControlledDocument, effectiveOf, latestOf, shownOf } from './rules.ts';

export const controlledDocument: RecordType<ControlledDocument> = {
  name: 'document',
  path: 'documents',
  idField: 'no',
  prefix: 'DOC-',
  fields: {},
  title: 'no',
  permissions: { read: 'document.read', write: 'document.write' },
  unique: ['request'],
  page: {
    ...pageAt('/documents/'),
    titlePaths: ['revisions.content.title'],
    title: (document) => shownOf(document).content.title,
  },
  labels: labelsOf('document', en, zhCN),
  // Also when it is withdrawn: the background job still has to end its assignments.
  ownership: byOwnerField,
  isOpen: (document) => document.revisions.length > 1 || latestOf(document).state !== 'discarded',
  tasks(document) {
    const { owner, reviewOn } = document;
    if (latestOf(document).state === 'draft') return [{ action: 'submit', owner }];
    return reviewOn && effectiveOf(document)
      ? [{ action: 'review', owner, dueOn: reviewOn, recurs: true }]
      : [];
  },
};

export const records = { documents: controlledDocument };
