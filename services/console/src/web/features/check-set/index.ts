export { CheckSetStatus, checkSetsQuery } from './status.tsx';
