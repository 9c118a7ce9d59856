export { savedView } from './monitors.ts';
export { monitorViews, siteOf } from './read.ts';
export { savedSchema } from './responses.ts';
