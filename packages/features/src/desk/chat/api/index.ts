export { requireOwnKey } from './widget-key.ts';
