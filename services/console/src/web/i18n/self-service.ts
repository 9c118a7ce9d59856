import { type DiagnosisTranslate, diagnosisMessages } from '@perennial/messages/diagnosis';
import { type SelfServiceTranslate, selfServiceMessages } from '@perennial/messages/self-service';
import { useMessages } from './hooks.ts';

export const useSelfServiceT = (): SelfServiceTranslate => useMessages(selfServiceMessages);

export const useDiagnosisT = (): DiagnosisTranslate => useMessages(diagnosisMessages);
