export { findRelease } from './find.ts';
export { componentsSince } from './sbom.ts';
