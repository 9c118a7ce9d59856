export { runShape } from './responses.ts';
export { impactView, runView } from './view.ts';
