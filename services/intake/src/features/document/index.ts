export { afterSignature } from './signed.ts';
