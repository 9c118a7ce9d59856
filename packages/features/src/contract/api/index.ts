export { findContract } from './find.ts';
export {
  counterpartSchema,
  creditClauseSchema,
  escalationAudienceSchema,
  escalationTimeSchema,
  impactSchema,
  slaTargetSchema,
} from './responses.ts';
export { contractSourceSchema } from './source.ts';
