import { writerHold as en } from '../en/report/writer-hold.ts';
import { defineMessages } from '../translate.ts';
import { writerHold as zh } from '../zh-CN/report/writer-hold.ts';

export const writerHoldMessages = defineMessages(en, zh);
