import type { findings as en } from '../../en/findings/index.ts';
import type { Translation } from '../../translate.ts';

export const findings = {} satisfies Translation<typeof en>;
