export { OversightQueue } from './queue.tsx';
