import { layout as en } from '../en/report/layout.ts';
import { defineMessages } from '../translate.ts';
import { layout as zh } from '../zh-CN/report/layout.ts';

/** The texts that several reports share. */
export const layoutMessages = defineMessages(en, zh);
