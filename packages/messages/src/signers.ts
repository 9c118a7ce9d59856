import { signer as en } from './en/pages/signers.ts';
import { defineMessages } from './translate.ts';
import { signer as zh } from './zh-CN/pages/signers.ts';

export const signerMessages = defineMessages(en, zh);
