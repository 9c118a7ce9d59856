import { z } from 'zod';
import { rule } from '../../input/rule.ts';
import { parseFieldFilter, requestTypeLimits } from './rules.ts';

export const requestTypeNumber = z.string().regex(/^RT-\d{1,15}$/, rule('requestType.numberFormat'));

export const fieldKey = z.string().regex(/^\p{L}[\p{L}\p{N}_-]{0,39}$/u, rule('requestType.keyFormat'));

export const fieldText = z.string().trim().max(requestTypeLimits.valueLength);

export const fieldValues = z
  .record(z.string().max(40), fieldText)
  .describe('Values of the request type’s fields by key. Numbers and dates (YYYY-MM-DD) are strings too');

export const fieldFilter = z
  .string()
  .max(250)
  .regex(/^[^=]+=.+$/, rule('requestType.filterFormat'))
  .describe('`key=value`: tickets whose custom field has this value, in any case and width')
  .transform(parseFieldFilter);
