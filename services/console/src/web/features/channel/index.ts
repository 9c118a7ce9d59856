export { Channels } from './tab.tsx';
