import { laterWriteStates } from '@perennial/domain/delivery/migration/back/rules';
import { heldRowStates } from '@perennial/domain/delivery/migration/row/rules';
import { instant, messageFields, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const waivedRowsSchema = model('WaivedRows', {
  id: z.string(),
  items: z.array(
    z.object({
      id: z.string(),
      kind: z.enum(['unknown', 'settled', 'waived']),
      table: z.string(),
      chunk: z.number(),
      ordinal: z.number(),
    }),
  ),
});

export const rejectionSchema = model('Rejection', {
  rule: z.string(),
  column: z.string().optional(),
  value: z.string().optional(),
  message: z.string(),
  ...messageFields,
});

const sheetPlace = z
  .object({ sheet: z.string(), row: z.number() })
  .optional()
  .describe('In an exported file');

export const previewSchema = model('MigrationPreview', {
  columns: z.array(z.string()),
  rows: z.array(z.array(z.string().nullable())),
  tried: z.number(),
  faulty: z.number(),
  rejected: z.array(z.object({ place: sheetPlace, reasons: z.array(rejectionSchema) })),
});

export const fixResultSchema = model('FixResult', {
  id: z.string(),
  kind: z.enum(['unknown', 'fixed', 'settled', 'still-rejected']),
  row: z.string(),
  rejections: z.array(rejectionSchema).optional(),
});

export const retriedRowsSchema = model('RetriedRows', {
  id: z.string(),
  items: z.array(
    z.object({
      id: z.string(),
      kind: z.enum(['unknown', 'fixed', 'settled', 'still-rejected']),
      table: z.string(),
      chunk: z.number(),
      ordinal: z.number(),
      rejections: z.array(rejectionSchema).optional(),
    }),
  ),
});

export const laterWriteSchema = model('LaterWrite', {
  state: z.enum(laterWriteStates),
  table: z.string(),
  key: z.record(z.string(), z.string().nullable()),
  reasons: z.array(rejectionSchema),
  notedAt: instant,
  row: z.record(z.string(), z.string().nullable()).nullable(),
});

export const quarantinedRowSchema = model('QuarantinedRow', {
  id: z.string(),
  state: z.enum(heldRowStates),
  table: z.string(),
  chunk: z.number(),
  ordinal: z.number(),
  place: sheetPlace,
  decoded: z.record(z.string(), z.union([z.string(), z.object({ hex: z.string() })]).nullable()),
  rawHex: z.string(),
  reasons: z.array(rejectionSchema),
  settled: z.object({ by: z.string(), why: z.string(), at: instant }).optional(),
});

export const quarantinePageSchema = model('QuarantinePage', {
  nextCursor: z.string().optional(),
  load: z.string(),
  items: z.array(quarantinedRowSchema),
});
