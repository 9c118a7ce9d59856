export { amendContract, planContract, runOf } from './amend-contract.ts';
export { checkContractFile } from './check-contract.ts';
export { findContract } from './find.ts';
export {
  contractResultSchema,
  contractSchema,
  counterpartSchema,
  creditClauseSchema,
  escalationAudienceSchema,
  escalationTimeSchema,
  impactSchema,
  slaTargetSchema,
} from './responses.ts';
export { contractSourceSchema } from './source.ts';
