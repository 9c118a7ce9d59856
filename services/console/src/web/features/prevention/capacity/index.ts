export { CapacityTab } from './tab.tsx';
