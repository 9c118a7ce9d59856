export { People } from './tab.tsx';
