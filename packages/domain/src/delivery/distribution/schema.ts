import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { allCustomers } from './rules.ts';

export const distinct = (item: z.ZodType<string, string>, max: number) =>
  z
    .array(item)
    .max(max)
    .transform((items) => [...new Set(items)]);

export const documentNo = z.string().regex(/^DOC-\d{1,12}$/, rule('document.number'));

export const audience = closed({
  staff: z.boolean().optional().describe('The vendor’s own people. Default: true if only roles are given'),
  customers: distinct(z.union([z.literal(allCustomers), registerId]), 1_000)
    .default([])
    .describe('Customer ids, or `*` for all'),
  roles: distinct(text(40), 20).default([]).describe('Only those of them who have one of these roles'),
  people: distinct(registerId, 500).default([]),
}).transform(({ staff, ...rest }) => ({
  staff: staff ?? (rest.customers.length === 0 && rest.roles.length > 0),
  ...rest,
}));

export const affects = closed({
  documents: distinct(documentNo, 100).default([]),
  courses: distinct(registerId, 100).default([]),
}).describe('The controlled documents and courses that must be updated');

export const causes = distinct(text(140), 50)
  .optional()
  .describe('`release/erp@1.3.0`, `regulation/udi-3` or `change/C-1001`. Default: all that wait for it');
