import { manualStep as en } from '../en/pages/manual-step.ts';
import { defineMessages } from '../translate.ts';
import { manualStep as zh } from '../zh-CN/pages/manual-step.ts';

export const manualStepMessages = defineMessages(en, zh);
