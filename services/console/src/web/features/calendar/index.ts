export { Calendars } from './tab.tsx';
