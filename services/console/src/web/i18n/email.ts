import { emailMessages } from '@perennial/messages/email';
import { useMessages } from './hooks.ts';

export const useEmailT = () => useMessages(emailMessages);
