/** Perennial's own operations at a site. A call carries no script: an agent runs its own code, on what the signed plan names. */
import { z } from 'zod';
import { registerId } from '../../../customers/register/id.ts';
import {
  fileListing,
  filesRequest,
  rowCounts,
  rowsRequest,
  tableChecksums,
  tablesRequest,
} from '../data/schema.ts';

const key = z.string().regex(/^\w[\w./@:-]*$/);

/** The folder of a built-in backup, snapshot or safety copy. */
export const copyLocation = /^\/.*\/(backup|snapshot|safety-copy)-\d+(\.\d+)?$/;

export const removeCall = z.object({
  tool: z.literal('remove'),
  site: registerId,
  upgrade: z.string().regex(/^U-\d+$/),
  what: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('copy'), location: z.string().regex(copyLocation) }),
    z.object({ kind: z.literal('artifacts'), planHash: z.string().regex(/^[\da-f]{64}$/) }),
    z.object({ kind: z.literal('listings') }),
  ]),
  isDryRun: z.boolean(),
});
export type RemoveCall = z.infer<typeof removeCall>;

export const toolCall = z.discriminatedUnion('tool', [
  tablesRequest.extend({ tool: z.literal('tables') }),
  rowsRequest.extend({ tool: z.literal('rows') }),
  filesRequest.extend({ tool: z.literal('files') }),
  removeCall,
  /** `key` is the backup step's key in the journal. `restoreKey` is that of an earlier run, whose files it overwrote. */
  z.object({ tool: z.literal('keepBackup'), key, restoreKey: key.optional(), timeoutMs: z.int().positive() }),
  /** Without `offset`, it only reports what has arrived. `data` is base64. */
  z.object({
    tool: z.literal('deliver'),
    name: z.string(),
    sha256: z.string(),
    offset: z.int().min(0).optional(),
    data: z.string().optional(),
  }),
]);
export type ToolCall = z.infer<typeof toolCall>;

export const toolResults = z.object({
  tables: tableChecksums,
  /** In the order of the request's tables. */
  rows: z.array(rowCounts),
  files: fileListing,
  /** Empty if the step wrote no file in the site's folder. */
  keepBackup: z.string(),
  remove: z.literal(true),
  deliver: z.object({ received: z.number(), isVerified: z.boolean() }),
});
export type ToolResults = z.infer<typeof toolResults>;
