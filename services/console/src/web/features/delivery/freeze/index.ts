export { Freezes } from './tab.tsx';
