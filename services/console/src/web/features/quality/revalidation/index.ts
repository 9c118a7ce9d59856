export { RevalidationsOf, ValidatedAt } from './list.tsx';
