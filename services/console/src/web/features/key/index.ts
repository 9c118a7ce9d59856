export { Keys } from './tab.tsx';
