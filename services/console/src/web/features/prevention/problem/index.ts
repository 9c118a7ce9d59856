export { ProblemState, useProblemsOf } from './parts.tsx';
