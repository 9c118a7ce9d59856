export { CustomerLoss } from './loss.tsx';
export { RenewalRedirect } from './redirect.tsx';
export { Renewal } from './status.tsx';
