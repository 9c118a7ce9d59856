export { CopyField } from './copy-field.tsx';
export { Channels } from './tab.tsx';
