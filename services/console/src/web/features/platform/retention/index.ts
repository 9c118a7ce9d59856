export { RetentionSettings } from './settings.tsx';
