export { affectedSchema, recordSchema } from './responses.ts';
export { audienceSchema, distribute, requestOf, stampSchema, trainingDeps } from './shared.ts';
