export { componentsSince } from './sbom.ts';
