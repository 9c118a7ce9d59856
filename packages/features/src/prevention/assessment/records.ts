import { labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import { type Assessment, assessmentStates, decisionOn } from './rules.ts';

export const assessment: RecordType<Assessment> = {
  name: 'assessment',
  path: 'assessments',
  idField: 'no',
  prefix: 'AS-',
  fields: { contract: { kind: 'contract' }, state: { kind: 'choice', values: assessmentStates } },
  title: 'siteName',
  permissions: { read: 'assessment.read', write: 'assessment.write' },
  indexes: ['contract', 'state', 'key'],
  unique: ['key'],
  newestFirst: true,
  page: pageAt('/assessments/', 'siteName'),
  customerTaskStates: ['delivered'],
  // The customer sees it once it is signed.
  customerPath: 'sentTo',
  labels: labelsOf('assessment', en, zhCN),
  isOpen: ({ state, decisions }) =>
    state === 'draft' ||
    state === 'awaitingSignature' ||
    decisions.some(({ verdict, action }) => verdict === 'accepted' && action === undefined),
  erasure: { signedIn: ['delivered'] },
  tasks({ state, assessor, findings, decisions }) {
    if (state === 'draft') return [{ action: 'write', owner: assessor }];
    const isUndecided = state === 'delivered' && findings.some((_, i) => !decisionOn(decisions, i + 1));
    return isUndecided ? [{ action: 'decide', permission: 'assessment.decide' }] : [];
  },
};

export const records = { assessments: assessment };
