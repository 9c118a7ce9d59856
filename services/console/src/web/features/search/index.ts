export { Highlighted, Hit } from './hit.tsx';
export { pathOfHit } from './query.ts';
