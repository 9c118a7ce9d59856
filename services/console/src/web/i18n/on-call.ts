import { onCallMessages } from '@perennial/messages/on-call';
import { useMessages } from './hooks.ts';

export const useOnCallT = () => useMessages(onCallMessages);
