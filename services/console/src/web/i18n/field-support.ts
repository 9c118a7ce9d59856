import { type FieldSupportTranslate, fieldSupportMessages } from '@perennial/messages/field-support';
import { useMessages } from './hooks.ts';

export const useFieldT = (): FieldSupportTranslate => useMessages(fieldSupportMessages);
