export { PutSecret, Secrets, secretsQuery } from './tab.tsx';
