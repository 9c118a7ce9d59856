import { type SetupTranslate, setupMessages } from '@perennial/messages/setup';
import { useMessages } from './hooks.ts';

export type { SetupTranslate };

export const useSetupT = (): SetupTranslate => useMessages(setupMessages);
