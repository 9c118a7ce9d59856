import { fileOptions } from '@perennial/tabular/read-table';
import { z } from 'zod';

/** The query parameters of an import of customers with their contracts. */
export const workbookQuery = z.object({
  ...fileOptions,
  workbook: z
    .stringbool()
    .optional()
    .describe(
      'Also create sites and contracts. Default: if a sheet of customers has no IDs, or has terms or fees',
    ),
  plan: z
    .string()
    .max(100)
    .optional()
    .describe('For new contracts that name none. Default: as in the previous contract, or standard'),
  extraDay: z.enum(['drop', 'keep']).optional().describe('For terms that end on their anniversary'),
  similar: z
    .enum(['correct', 'add'])
    .optional()
    .describe('For rows that resemble one imported earlier, under another name or term'),
});

export type WorkbookOptions = z.output<typeof workbookQuery>;
