export { FirstRun } from './checklist.tsx';
