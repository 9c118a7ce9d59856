import type { BodyOption } from './body.ts';
import { wholeNumber, yesNo } from './parse.ts';

export const number = (flags: string): BodyOption => ({ flags, parse: wholeNumber });

export const repeated = (flags: string): BodyOption => ({ flags, repeat: true });

export const yesOrNo = (flags: string): BodyOption => ({
  flags: `${flags} <yes|no>`,
  parse: yesNo,
});
