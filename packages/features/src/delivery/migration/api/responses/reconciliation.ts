import {
  causes,
  tableRoles,
  valueChangeKinds,
} from '@perennial/domain/delivery/migration/reconciliation/rules';
import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import { evidenceFields, instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const caveats = z.array(z.object(evidenceFields));

export const excludedSchema = z.array(
  z.object({
    kind: z.enum(['tables', 'rows', 'columns', 'sequences', 'schemas', 'largeObjects', 'features']),
    names: z.array(z.string()),
    reason: z.string(),
  }),
);

const totalLineSchema = z.object({
  source: z.string().nullable(),
  target: z.string().nullable(),
  difference: z.string(),
});

export const businessTotalSchema = model('BusinessTotal', {
  id: z.string(),
  zh: z.string(),
  en: z.string(),
  at: instant,
  verdict: z.enum(verdicts),
  ...evidenceFields,
  groups: z.number(),
  differing: z.number(),
  rows: z.array(totalLineSchema.extend({ group: z.array(z.string().nullable()) })),
  sum: totalLineSchema.optional(),
  into: z.string().optional().describe('The target column of a column total'),
  groupedBy: z.array(z.string()).optional().describe('The source columns of a column total’s `rows`'),
  explained: z
    .array(z.object({ cause: z.enum(causes), amount: z.string(), factor: z.string().optional() }))
    .optional()
    .describe('The parts of a column total’s difference'),
});

const columnSums = z.array(z.object({ table: z.string(), column: z.string(), amount: z.string() }));
const count = z.number().optional();
const text = z.string().optional();

const sourceRowsSchema = model('SourceRows', {
  table: z.string(),
  entry: z.string(),
  role: z.enum(tableRoles),
  isResult: z.literal(true).optional(),
  rows: z.number().describe('The sum of moved, summed, filtered, held, dropped, referenced and unaccounted'),
  moved: count,
  summed: count,
  filtered: count,
  held: count,
  dropped: count,
  referenced: count,
  unaccounted: count,
  filteredNull: count,
  elsewhere: count,
  merged: count,
  repeated: count,
  totalRows: count,
  filter: text,
  failure: text,
  view: text.describe('The view that reads the table'),
  addsUp: z.literal(true).optional().describe('The amounts of the merged rows are added up'),
  keys: z
    .object({ dropped: z.array(z.string()).optional(), repeated: z.array(z.string()).optional() })
    .optional()
    .describe('Of a lookup of amounts: the first keys that no row fetches, or that several rows do'),
  droppedFrom: z
    .object({ sheet: z.string(), rows: z.array(z.number()) })
    .optional()
    .describe('Where the dropped keys first appear in an exported sheet'),
  allowed: z.object({ dropped: text, repeated: text, crossed: text }).optional(),
});

export const reconciliationSchema = model('OpeningBalances', {
  load: z.string().describe('`load`, or the name of a rehearsal'),
  at: instant,
  isSourceLive: z.boolean(),
  totals: z.array(businessTotalSchema.omit({ at: true })),
  untotalled: columnSums,
  leftOut: columnSums,
  amounts: z
    .object({ confirmed: z.int(), excluded: z.int(), unconfirmed: z.int() })
    .optional()
    .describe('Columns of quantities or money. `limits` names the unconfirmed ones'),
  rows: z.array(sourceRowsSchema),
  values: z.array(
    z.object({
      table: z.string(),
      column: z.string(),
      source: z.string(),
      kind: z.enum(valueChangeKinds),
      rows: z.number(),
      examples: z.array(z.object({ from: z.string().nullable(), to: z.string().nullable() })),
    }),
  ),
  files: z.array(z.object({ name: z.string(), bytes: z.number(), sha256: z.string() })),
  replaced: z.array(
    z.object({
      table: z.string(),
      added: z.number(),
      changed: z.number(),
      removed: z.number(),
      unchanged: z.number(),
    }),
  ),
  excluded: excludedSchema,
  limits: caveats,
  notices: caveats,
});
