import { z } from 'zod';
import { closed } from '../../../input/closed.ts';

const name = z.string().min(1).max(500);

const sheetSettings = closed({
  skip: z.number().int().min(0).max(1_000).optional(),
  headerRows: z.number().int().min(1).max(3).optional(),
  summaryRows: z.enum(['check', 'omit', 'data']).optional(),
  merged: z.enum(['fill', 'first']).optional(),
  mergedOnce: z.array(name).optional(),
  codes: z.record(name, z.enum(['displayed', 'stored'])).optional(),
  struck: z.enum(['omit', 'keep']).optional(),
  spaces: z.enum(['trim', 'keep']).optional(),
  currencies: z.literal('mixed').optional(),
});

export const sheets = z.record(name, sheetSettings);
