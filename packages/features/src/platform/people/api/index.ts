export { viewOf as erasureView } from './erase.ts';
export { findPerson } from './find.ts';
export { dutySchema, erasurePreviewSchema } from './responses.ts';
