export { enterChange } from './enter.ts';
export { tag } from './find.ts';
export { changeSchema } from './responses.ts';
export { changeView } from './view.ts';
