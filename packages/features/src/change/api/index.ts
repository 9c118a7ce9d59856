export { changeView } from './view.ts';
