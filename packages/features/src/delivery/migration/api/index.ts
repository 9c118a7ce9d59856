export { authorOf } from './find.ts';
export { saysOver } from './give.ts';
export { keyed } from './keyed.ts';
