export { RegisterImport } from './tab.tsx';
