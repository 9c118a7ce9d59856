import { localeOf } from '@perennial/service-kit/language';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { entrySchema } from './model.ts';
import { lookUp } from './queries/find.ts';

const query = z.object({
  q: z
    .string()
    .max(400)
    .transform((text) =>
      text
        .toWellFormed()
        .replaceAll(/\p{Cc}/gu, '')
        .trim(),
    )
    .pipe(z.string().min(1)),
  limit: z.coerce.number().int().min(1).max(50).default(10),
});

export const routes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/lookup',
    permission: 'lookup.read',
    summary: 'Find customers, sites, people and records by a part of their number or title',
    description: 'Returns only what the caller may read. `GET /v1/search` finds tickets and articles.',
    tag: 'Search',
    query,
    response: list(entrySchema),
    handle: async (c, { readQuery, respond }) => {
      const { q, limit } = readQuery();
      const { scope } = c.var;
      return respond({ items: await lookUp({ store, scope, locale: localeOf(c), now: now() }, q, limit) });
    },
  });
};
