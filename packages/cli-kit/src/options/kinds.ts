import { InvalidArgumentError } from '@commander-js/extra-typings';
import { t } from '../language.ts';
import type { BodyOption } from './body.ts';
import { wholeNumber } from './parse.ts';

export const number = (flags: string): BodyOption => ({ flags, parse: wholeNumber });

export const repeated = (flags: string): BodyOption => ({ flags, repeat: true });

export const yesOrNo = (flags: string): BodyOption => ({
  flags: `${flags} <yes|no>`,
  parse: (text) => {
    if (text === 'yes' || text === 'no') return text === 'yes';
    throw new InvalidArgumentError(t('option.yesOrNo'));
  },
});
