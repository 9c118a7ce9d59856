export { Regulations } from './tab.tsx';
