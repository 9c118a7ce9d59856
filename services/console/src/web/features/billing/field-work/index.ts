export { SupportPanel } from './panel.tsx';
export { useFieldRequests } from './requests.tsx';
