import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { diffContracts } from '@perennial/domain/contracts/contract/diff';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { visibleContract } from '@perennial/domain/platform/access/fee';
import type { Scope } from '@perennial/domain/scope/rules';
import { fieldChangeSchema } from '@perennial/feature-kit/http/schemas';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { currentTerms, historyOf, latestTerms } from '@perennial/store/contracts/contract/history';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract, version, versionQuery } from './find.ts';
import { contractDetailSchema, contractSchema, contractVersionSchema } from './responses.ts';

const diffQuery = z.strictObject({ from: version, to: version });
const latest = z
  .stringbool()
  .optional()
  .describe('The version that takes effect last, in place of a newer one that was back-dated to before it');
const termsQuery = z.object({
  latest,
  today: z
    .stringbool()
    .optional()
    .describe('The version that is in force today, with the term as it will end'),
});
const tag = 'Contracts';

export const readContractRoutes: Routes = (app, { store, now }) => {
  const termsOf = async (
    scope: Scope,
    newest: Contract,
    asked: z.output<typeof termsQuery>,
  ): Promise<Contract> => {
    if (asked.today) return currentTerms(store.contracts, scope, newest, now());
    return asked.latest ? latestTerms(store.contracts, scope, newest) : newest;
  };

  /** The amendments that lie ahead, each with what it changes. */
  const comingOf = async (scope: Scope, { id, timeZone }: Contract) => {
    const history = await historyOf(store.contracts, scope, id);
    return history.flatMap(({ since, contract }, i) => {
      const before = since > now() && history[i - 1]?.contract;
      const changes = before
        ? diffContracts(visibleContract(scope, before), visibleContract(scope, contract))
        : [];
      return changes.length > 0
        ? { version: contract.version, effectiveFrom: isoIn(timeZone)(since), changes }
        : [];
    });
  };

  route(app, {
    method: 'get',
    path: '/v1/contracts',
    permission: 'contract.read',
    summary: 'List contracts',
    description: 'The newest version of each.',
    tag,
    query: termsQuery,
    response: list(contractSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const newest = await store.contracts.list(scope);
      const query = readQuery();
      const found = await inParallel(newest, 8, (one) => termsOf(scope, one, query));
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
    query: versionQuery.extend(termsQuery.shape),
    response: contractDetailSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const query = readQuery();
      const asked = await findContract(store, scope, c.req.param('id'), query.version);
      const found = query.version ? asked : await termsOf(scope, asked, query);
      const contract = visibleContract(scope, found);
      const { id, timeZone } = contract;
      const stored = (await store.contracts.versions(scope, id)).find((v) => v.version === contract.version);
      const coming = query.today ? await comingOf(scope, contract) : undefined;
      return respond({ ...contract, effectiveFrom: stored && isoIn(timeZone)(stored.effectiveFrom), coming });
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
        carries: v.carries,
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
