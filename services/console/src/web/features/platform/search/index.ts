export { Highlighted } from './hit.tsx';
