export { Notices } from './tab.tsx';
