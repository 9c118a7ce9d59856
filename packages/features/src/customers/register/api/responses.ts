import { registers } from '@perennial/domain/customers/register/schema';
import { messageFields, model } from '@perennial/service-kit/response';
import { fieldErrorSchema } from '@perennial/service-kit/route';
import { z } from 'zod';

export const registerResultSchema = model('RegisterResult', {
  warnings: z.array(fieldErrorSchema).optional(),
  created: z.number(),
  updated: z.number(),
  unchanged: z.number(),
  secrets: z.record(z.string(), z.string()).optional(),
  shifts: z
    .array(
      model('ShiftChange', {
        rota: z.string(),
        from: z.string(),
        to: z.string(),
        old: z.string().nullable(),
        new: z.string().nullable(),
      }),
    )
    .optional()
    .describe('The coming periods of edited rotas whose person changes'),
  older: z.array(z.string()).optional(),
});

const importedContract = z.object({
  id: z.string(),
  from: z.string(),
  to: z.string(),
  plan: z.string().optional(),
  currency: z.string(),
  annualFee: z.int().optional().describe('Minor units, as are the other sums'),
  paid: z.int().optional(),
  balance: z.int().optional(),
  discount: z.int().optional(),
  invoiced: z.int().optional(),
});
export type ImportedContract = z.infer<typeof importedContract>;

const importedCustomer = model('ImportedCustomer', {
  id: z.string(),
  name: z.string(),
  outcome: z.enum(['created', 'updated', 'unchanged']),
  held: z.boolean().describe('Whether its notifications wait for a release'),
  sites: z.array(z.string()),
  contacts: z.array(z.string()),
  owners: z.array(z.string()),
  contracts: z.array(importedContract),
});
export type ImportedCustomer = z.infer<typeof importedCustomer>;

export const registerImportSchema = model('RegisterImport', {
  ...registerResultSchema.shape,
  dryRun: z.literal(true).optional(),
  customers: z.array(importedCustomer).optional().describe('Of a workbook of customers'),
  approvals: z.array(z.string()).optional().describe('Corrections that wait for a signature'),
  ignored: z
    .array(z.object({ message: z.string(), ...messageFields, code: z.enum(['sheet', 'column', 'row']) }))
    .optional(),
  changes: z
    .array(
      z.object({
        id: z.string(),
        field: z.string(),
        old: z.unknown().optional(),
        new: z.unknown().optional(),
      }),
    )
    .optional(),
});

/** A row is returned in the form in which it is sent. */
export const registerRowSchema = z.union(Object.values(registers)).meta({ id: 'RegisterRow' });
