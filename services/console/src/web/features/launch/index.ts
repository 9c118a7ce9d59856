export { planField } from './plan-field.tsx';
