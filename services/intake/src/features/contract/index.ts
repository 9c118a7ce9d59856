export {
  counterpartSchema,
  creditClauseSchema,
  escalationAudienceSchema,
  escalationTimeSchema,
  impactSchema,
  slaTargetSchema,
} from './responses.ts';
