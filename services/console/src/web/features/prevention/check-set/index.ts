export { CheckList } from './list.tsx';
export { CheckSetStatus, checkSetsQuery } from './status.tsx';
