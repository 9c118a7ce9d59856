export { LazyUploads } from './lazy-uploads.ts';
export { planField } from './plan-field.tsx';
