import type { PlanTerms } from '@perennial/domain/customers/service-plan/rules';
import type { RecordType, StoredRecord } from '@perennial/domain/platform/record/define';

export type ServicePlan = {
  id: string;
  name: string;
  nameZh?: string | undefined;
  terms: PlanTerms;
  /** Its former terms. A contract's clause that equals none of them was agreed with that customer. */
  earlier: PlanTerms[];
};

const servicePlan: RecordType<StoredRecord & ServicePlan> = {
  name: 'service-plan',
  path: 'service-plans',
  idField: 'id',
  fields: {},
  title: 'name',
  permissions: { read: 'contract.write', write: 'contract.write' },
  labels: {
    'en': { singular: 'Service plan', plural: 'Service plans' },
    'zh-CN': { singular: '服务套餐', plural: '服务套餐' },
  },
  isOpen: () => true,
};

export const records = { servicePlans: servicePlan };
