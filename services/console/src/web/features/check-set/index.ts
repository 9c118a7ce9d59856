export { CheckSetStatus } from './status.tsx';
