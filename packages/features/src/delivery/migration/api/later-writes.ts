import { laterWriteStates } from '@perennial/domain/delivery/migration/back/rules';
import type { LaterWriteName } from '@perennial/domain/delivery/migration/job/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { encodeCursor, textCursor } from '@perennial/store/core/cursor';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findRun, tag } from './find.ts';
import { askWorker } from './job.ts';
import { laterWriteSchema } from './responses/quarantine.ts';

const query = z.strictObject({
  table: z.string().min(1).max(200).optional(),
  state: z
    .enum(laterWriteStates)
    .optional()
    .describe('Default: `held` and `listed`, the rows that exist only in the new system'),
  limit: z.coerce.number().int().min(1).max(500).default(50),
  cursor: z.string().max(8_000).optional(),
});

/** Table and key in one list of texts. */
const place = z.array(z.string()).min(1);

const writeAfter = (cursor: string | undefined): { after?: LaterWriteName } => {
  const text = textCursor(cursor);
  if (text === undefined) return {};
  try {
    const [table = '', ...key] = place.parse(JSON.parse(text));
    return { after: { table, key } };
  } catch {
    throw invalid([{ path: '/cursor', code: 'invalid', ...msg('request.badCursor') }]);
  }
};

export const laterWritesRoute: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/migrations/:no/later-writes',
    permission: 'migration.rows',
    summary: 'List post-cutover writes that are missing in the old system',
    description: 'Each with its key, the reason and its current values. A worker reads them.',
    tag,
    query,
    response: page(laterWriteSchema),
    handle: async (c, { readQuery, respond }) => {
      const { no, customer, planHash } = await findRun(deps.store, c.var.scope, c.req.param('no'));
      const { table, state, limit, cursor } = readQuery();
      const asked = {
        ...(table === undefined ? {} : { table }),
        ...(state === undefined ? {} : { state }),
        ...writeAfter(cursor),
        limit,
      };
      const question = { kind: 'list-later-writes', asks: { no, planHash, query: asked } } as const;
      const { writes, next } = (await askWorker(deps, c.var.scope, question, { no, customer })).answer;
      return respond({
        items: writes,
        ...(next ? { nextCursor: encodeCursor(JSON.stringify([next.table, ...next.key])) } : {}),
      });
    },
  });
};
