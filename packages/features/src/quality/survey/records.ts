import { byOwnerField, labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { Survey, SurveyPlan } from './model.ts';

const permissions = { read: 'survey.read', write: 'survey.write' } as const;

/** The person's comment and links go. Their scores stay, because signed reports have counted them. */
const withoutPerson = (record: Survey, person: string): Survey => {
  const own = record.invitations.find((one) => one.person === person);
  if (!own || (own.links.length === 0 && own.answer?.comment === undefined)) return record;
  const emptied = { ...structuredClone(own), links: [] };
  delete emptied.answer?.comment;
  return { ...record, invitations: record.invitations.map((one) => (one === own ? emptied : one)) };
};

export const survey: RecordType<Survey> = {
  name: 'survey',
  path: 'surveys',
  idField: 'no',
  prefix: 'SV-',
  fields: {},
  title: 'no',
  permissions,
  indexes: ['contract'],
  newestFirst: true,
  page: pageAt('/surveys/'),
  unique: ['contract', 'kind'],
  labels: labelsOf('survey', en, zhCN),
  ownership: byOwnerField,
  isOpen: ({ closed }) => !closed,
  erasure: { without: withoutPerson },
  tasks: ({ closed, invitations, closesAt }) =>
    invitations
      .filter(({ answer }) => !closed && !answer)
      .map(({ person }) => ({ action: 'answer', owner: person, dueAt: closesAt })),
};

export const surveyPlan: RecordType<SurveyPlan> = {
  name: 'survey-plan',
  path: 'survey-plans',
  idField: 'id',
  fields: {},
  title: 'id',
  permissions,
  labels: labelsOf('survey-plan', en, zhCN),
  ownership: byOwnerField,
  isOpen: ({ every, annual }) => annual || every !== 'none',
};

export const records = { surveys: survey, surveyPlans: surveyPlan };
