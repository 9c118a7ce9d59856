export { checkWecomApp, checkWecomKf } from './checks.ts';
