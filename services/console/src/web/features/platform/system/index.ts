export { System } from './tab.tsx';
