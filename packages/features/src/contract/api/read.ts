import { visibleContract } from '@perennial/domain/access/fee';
import { isoIn } from '@perennial/domain/calendar/iso';
import { diffContracts } from '@perennial/domain/contract/diff';
import { fieldChangeSchema } from '@perennial/feature-kit/http/schemas';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { latestTerms } from '@perennial/store/contract/history';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { findContract, version, versionQuery } from './find.ts';
import { contractDetailSchema, contractSchema, contractVersionSchema } from './responses.ts';

const diffQuery = z.strictObject({ from: version, to: version });
const latest = z
  .stringbool()
  .optional()
  .describe('The version that takes effect last, in place of a newer one that was back-dated to before it');
const tag = 'Contracts';

export const readContractRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts',
    permission: 'contract.read',
    summary: 'List contracts',
    description: 'The newest version of each.',
    tag,
    query: z.object({ latest }),
    response: list(contractSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const newest = await store.contracts.list(scope);
      const found = readQuery().latest
        ? await inParallel(newest, 8, (one) => latestTerms(store.contracts, scope, one))
        : newest;
      return respond({ items: found.map((one) => visibleContract(scope, one)) });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id',
    record: 'contract/:id',
    permission: 'contract.read',
    summary: 'Get a contract',
    description: 'The newest version, unless `version` is given.',
    tag,
    query: versionQuery.extend({ latest }),
    response: contractDetailSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const query = readQuery();
      const asked = await findContract(store, scope, c.req.param('id'), query.version);
      const found = query.latest && !query.version ? await latestTerms(store.contracts, scope, asked) : asked;
      const contract = visibleContract(scope, found);
      const { id, timeZone } = contract;
      const stored = (await store.contracts.versions(scope, id)).find((v) => v.version === contract.version);
      return respond(
        stored ? { ...contract, effectiveFrom: isoIn(timeZone)(stored.effectiveFrom) } : contract,
      );
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/versions',
    permission: 'contract.read',
    summary: 'List a contract’s versions',
    tag,
    response: list(contractVersionSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id, timeZone } = await findContract(store, scope, c.req.param('id'));
      const iso = isoIn(timeZone);
      const items = (await store.contracts.versions(scope, id)).map((v) => ({
        version: v.version,
        effectiveFrom: iso(v.effectiveFrom),
        createdAt: iso(v.createdAt),
        actor: v.actor,
        // An amendment's reason often names the new fee.
        reason: scope.isFeeHidden ? null : (v.reason ?? null),
      }));
      return respond({ items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/diff',
    permission: 'contract.read',
    summary: 'Compare two versions of a contract',
    tag,
    query: diffQuery,
    response: list(fieldChangeSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { from, to } = readQuery();
      const id = c.req.param('id');
      const [a, b] = [await findContract(store, scope, id, from), await findContract(store, scope, id, to)];
      return respond({ items: diffContracts(visibleContract(scope, a), visibleContract(scope, b)) });
    },
  });
};
