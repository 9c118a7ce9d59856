export { impactView, runView } from './view.ts';
