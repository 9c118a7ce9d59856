export { OutsideWork } from './section.tsx';
