export { temporalLinkFields, temporalLinks } from './links.ts';
