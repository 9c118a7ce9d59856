export { storedIn as findingIn } from '@perennial/messages/stored/read';
