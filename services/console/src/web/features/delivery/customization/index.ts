export { CustomizationsTab } from './tab.tsx';
