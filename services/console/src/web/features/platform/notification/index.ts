export { Deliveries } from './tab.tsx';
