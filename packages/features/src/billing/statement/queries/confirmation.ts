import { policies } from '@perennial/domain/platform/approval/policies';
import type { Wanted } from '@perennial/store/platform/approval/find';
import { statementSubject } from '../model.ts';
import type { SubmittedStatement } from '../records.ts';

export const confirmationOf = ({ tenant, customer, no, hash }: SubmittedStatement): Wanted => ({
  tenant,
  customer,
  subject: { type: statementSubject, id: no },
  gate: 'confirm',
  record: { type: statementSubject, id: no, version: 1, hash },
  policy: policies.customer,
});
