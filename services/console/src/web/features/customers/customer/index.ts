export { HeldNotice } from './held.tsx';
