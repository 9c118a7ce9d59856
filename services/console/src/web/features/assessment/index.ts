export { AssessmentsTab } from './tab.tsx';
export { UndecidedAssessments } from './undecided.tsx';
