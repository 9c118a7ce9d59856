export { requireModules } from './modules.ts';
