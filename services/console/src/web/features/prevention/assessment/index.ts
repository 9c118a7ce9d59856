export { AssessmentsTab } from './tab.tsx';
