import { validation as en } from '../en/report/validation.ts';
import { defineMessages } from '../translate.ts';
import { validation as zh } from '../zh-CN/report/validation.ts';

/** The texts that a revalidation pack and the qualification report share. */
export const validationMessages = defineMessages(en, zh);
