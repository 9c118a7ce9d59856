import { includedText } from '@perennial/domain/customers/service-plan/included';
import { rule } from '@perennial/domain/input/rule';
import { struckChoices } from '@perennial/tabular/read-body';
import { fileOptions } from '@perennial/tabular/read-table';
import { z } from 'zod';

/** A sheet's name may hold commas, so only one after an answer separates. */
const answersIn = (text: string) =>
  text.split(/(?<=(?:^|[=,])(?:discount|paid|unpaid|yes|no|yuan)),/).map((part) => {
    const at = part.lastIndexOf('=');
    return { cell: part.slice(0, Math.max(0, at)).trim(), answer: part.slice(at + 1) };
  });

const answers = (...allowed: string[]) =>
  z
    .string()
    .max(8_000)
    .refine(
      (text) => answersIn(text).every(({ answer }) => allowed.includes(answer)),
      rule('workbook.badAnswer', { allowed }),
    )
    .optional();

/** From a list such as `paid,F7=discount`, in which an answer without a cell is for all others. */
export const answerAt = (text: string | undefined, cell: string): string | undefined => {
  const given = text === undefined ? [] : answersIn(text);
  return (
    given.find((one) => one.cell === cell || cell.endsWith(`!${one.cell}`)) ?? given.find((one) => !one.cell)
  )?.answer;
};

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
    .describe('For new contracts that name none. Default: as in the previous contract, or none'),
  includes: includedText.optional(),
  asOf: z.iso
    .date()
    .optional()
    .describe('The day as of which the sums hold. Default: from the title, or yesterday'),
  difference: answers('discount', 'paid', 'unpaid').describe(
    'If paid and unpaid do not add up to the fee: `discount`, or the column that is right, `paid` or `unpaid`. By cell: `F2=discount,F7=paid`',
  ),
  smallFee: answers('yuan').describe('Confirms fees below 1,000 yuan: `yuan`. By cell: `E2=yuan`'),
  sameCustomer: answers('yes', 'no').describe(
    'Whether a similar name is the same customer: `yes` or `no` (default). By cell: `A2=yes,A7=no`',
  ),
  struck: z.enum(struckChoices).optional().describe('For rows and cells that are struck through'),
  mergedAmount: z
    .enum(['once', 'each'])
    .optional()
    .describe(
      'For an amount that is merged over several contracts or payments: `once` gives it to the first row',
    ),
  otherAmounts: z
    .enum(['ignore'])
    .optional()
    .describe('For unknown columns of fees or payments, such as 折后年费'),
  extraDay: z.enum(['drop', 'keep']).optional().describe('For terms that end on their anniversary'),
  similar: z
    .enum(['correct', 'add'])
    .optional()
    .describe('For rows that resemble one imported earlier, under another name or term'),
});

export type WorkbookOptions = z.output<typeof workbookQuery>;
