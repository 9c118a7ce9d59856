export { Prerequisites, prerequisitesField, Readiness } from './readiness.tsx';
