export { checkWecomApp, checkWecomKf, checkWecomRobot } from './checks.ts';
