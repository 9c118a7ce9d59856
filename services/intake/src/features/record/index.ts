export { addReadRoutes, findRecord, tagOf } from './read.ts';
