export { Audit } from './tab.tsx';
