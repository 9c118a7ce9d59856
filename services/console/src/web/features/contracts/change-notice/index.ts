export { Acknowledgement, Notices } from './tab.tsx';
