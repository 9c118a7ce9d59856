export { Credits } from './list.tsx';
