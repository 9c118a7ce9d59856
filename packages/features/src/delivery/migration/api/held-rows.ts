import type { HeldRowName } from '@perennial/domain/delivery/migration/job/rules';
import { heldRowStates } from '@perennial/domain/delivery/migration/row/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import { encodeCursor, textCursor } from '@perennial/store/core/cursor';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findRun, tag } from './find.ts';
import { heldRowView, rowOfText, textOfRow } from './held-row.ts';
import { askWorker } from './job.ts';
import { quarantinePageSchema } from './responses/quarantine.ts';

const query = z.strictObject({
  table: z.string().min(1).max(200).optional(),
  rule: z.string().min(1).max(200).optional(),
  state: z.enum(heldRowStates).optional(),
  rehearsal: z.coerce
    .number()
    .int()
    .min(1)
    .max(100)
    .optional()
    .describe('A rehearsal’s number. Default: the load, or the last rehearsal if the load has not begun'),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(600).optional(),
});

/** As the ledger calls it. Whoever mends the rules looks at the last rehearsal until there is a load. */
const loadOf = ({ no, phases, rehearsals }: MigrationRecord, asked: number | undefined): string => {
  if (asked !== undefined && !rehearsals.some(({ number }) => number === asked)) {
    const message = msg('migration.noSuchRehearsal', { no, count: rehearsals.length });
    throw invalid([{ path: '/rehearsal', code: 'unknown', ...message }]);
  }
  const loaded = phases.some(({ phase }) => phase === 'load');
  const number = asked ?? (loaded ? undefined : rehearsals.at(-1)?.number);
  return number === undefined ? 'load' : `rehearsal-${number}`;
};

const rowAfter = (cursor: string | undefined): { after?: HeldRowName } => {
  const text = textCursor(cursor);
  if (text === undefined) return {};
  const after = rowOfText(text);
  if (after) return { after };
  throw invalid([{ path: '/cursor', code: 'invalid', ...msg('request.badCursor') }]);
};

export const heldRowsRoute: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/migrations/:no/quarantine',
    permission: 'migration.rows',
    summary: 'List quarantined rows',
    description: 'Each with the rules that rejected it and its source values. A worker reads them.',
    tag,
    query,
    response: quarantinePageSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const record = await findRun(deps.store, scope, c.req.param('no'));
      const { no, customer, planHash } = record;
      const { table, rule, state, rehearsal, limit, cursor } = readQuery();
      const load = loadOf(record, rehearsal);
      const asked = {
        ...(table === undefined ? {} : { table }),
        ...(rule === undefined ? {} : { rule }),
        ...(state === undefined ? {} : { state }),
        ...rowAfter(cursor),
        // One more says whether there is another page.
        limit: limit + 1,
      };
      const question = { kind: 'list-held', asks: { no, planHash, load, query: asked } } as const;
      const { answer } = await askWorker(deps, scope, question, { no, customer });
      const { rows } = answer;
      const shown = rows.slice(0, limit);
      const last = shown.at(-1);
      return respond({
        load,
        items: shown.map(heldRowView),
        ...(rows.length > limit && last ? { nextCursor: encodeCursor(textOfRow(last)) } : {}),
      });
    },
  });
};
