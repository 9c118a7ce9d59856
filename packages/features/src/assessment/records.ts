import type { RecordType } from '@perennial/domain/record/define';
import { bi as en } from '@perennial/messages/en/records/bi';
import { bi as zhCN } from '@perennial/messages/zh-CN/records/bi';
import { type Assessment, assessmentStates } from './rules.ts';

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
  // The customer sees it once it is signed.
  customerPath: 'sentTo',
  labels: {
    'en': { singular: en['assessment.singular'], plural: en['assessment.plural'] },
    'zh-CN': { singular: zhCN['assessment.singular'], plural: zhCN['assessment.plural'] },
  },
  isOpen: ({ state, decisions }) =>
    state === 'draft' ||
    state === 'awaitingSignature' ||
    decisions.some(({ verdict, action }) => verdict === 'accepted' && action === undefined),
  erasure: { signedIn: ['delivered'] },
};

export const records = { assessments: assessment };
