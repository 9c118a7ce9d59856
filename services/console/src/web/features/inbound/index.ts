export { Original } from './original.tsx';
