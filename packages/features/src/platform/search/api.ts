import { searchKinds } from '@perennial/domain/platform/search/rules';
import { searchQuerySchema } from '@perennial/domain/platform/search/schema';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';

const hitSchema = model('SearchHit', {
  kind: z.enum(searchKinds),
  no: z.string(),
  title: z.string(),
  snippet: z.string().describe('Plain text around the best match'),
  matches: z
    .array(z.string())
    .optional()
    .describe('Matched words that differ from the query, such as synonyms'),
});

const resultsSchema = list(hitSchema).extend({
  indexing: z
    .literal(true)
    .optional()
    .describe('Present while imported or older tickets are still being indexed'),
});

export const routes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/search',
    permission: 'ticket.read',
    summary: 'Search tickets and articles, best match first',
    description: 'Customers search only the public text of their own tickets, and public articles.',
    tag: 'Search',
    query: searchQuerySchema,
    response: resultsSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const query = readQuery();
      const [items, indexing] = await Promise.all([
        store.search.query(scope, { ...query, matches: true }),
        // It would tell a customer of the vendor's imports.
        scope.customer === undefined && store.search.isIndexing(scope.tenant),
      ]);
      if (items.length === 0 && !indexing) await store.searchMisses.record(scope, query.q);
      return respond({ items, ...(indexing ? { indexing } : {}) });
    },
  });
};
