/** Adding a regulation change also opens a change request for each customer and drafts its release. */

import type { Site } from '@perennial/domain/customers/register/schema';
import type { FieldFault } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { tagOf } from '@perennial/feature-kit/record/read-routes';
import { type Message, msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import type { Routes } from '../../../api-deps.ts';
import { meteringOf, runEntitlements, withinContracts } from '../../../contracts/entitlement/api/index.ts';
import { requirePerson } from '../../../platform/approval/api/index.ts';
import { authorOf } from '../../../platform/people/actions/name-of.ts';
import type { Store } from '../../../store.ts';
import { requireKnown } from '../../training/actions/references.ts';
import { type RegulationBody, regulationBody } from '../model.ts';
import { regulation } from '../records.ts';
import { addedRegulationSchema } from './responses.ts';
import { withDueAt } from './view.ts';

type Concerned = Map<string, Site[]>;

const unknown = (path: string, message: Message): FieldFault => ({ path, code: 'unknown', ...message });

/** Returns production sites by customer. @throws DomainError `request.invalid` with every unknown id. */
const concernedBy = async (
  { registers }: Store,
  scope: Scope,
  { customers, documents, readers }: RegulationBody,
): Promise<Concerned> => {
  const sites = await everyItem<Site>((page) => registers.list(scope, 'sites', page));
  const people = new Set(
    (await everyItem((page) => registers.list(scope, 'people', page))).map(({ id }) => id),
  );
  const found = Map.groupBy(
    sites.filter(({ customer, staging }) => staging !== true && (customers?.includes(customer) ?? true)),
    ({ customer }) => customer,
  );
  const errors = [
    ...(customers ?? []).flatMap((id, i) =>
      found.has(id) ? [] : [unknown(`/customers/${i}`, msg('regulation.noSites', { customer: id }))],
    ),
    ...documents.flatMap(({ owner }, i) =>
      people.has(owner) ? [] : [unknown(`/documents/${i}/owner`, msg('person.notFound', { person: owner }))],
    ),
    ...readers.flatMap((id, i) =>
      people.has(id) ? [] : [unknown(`/readers/${i}`, msg('person.notFound', { person: id }))],
    ),
  ];
  if (errors.length > 0) throw invalid(errors);
  return found;
};

/** Adds a draft for the release's builder to complete. An existing release is not changed. */
const draftRelease = async (
  { releases }: Store,
  scope: Scope,
  { id, title, source, release }: RegulationBody,
): Promise<void> => {
  if (!release || (await releases.get(scope, release))) return;
  const empty = {
    platforms: [],
    interfaces: [],
    dependsOn: [],
    artefacts: [],
    migrations: [],
    knownIssues: [],
  };
  const notes = { zh: `${title.zh}（${source}）`, en: `${title.en} (${source})` };
  const draft = { ...release, ...empty, title, notes, training: [], regulations: [id] };
  await releases.put(scope, { ...draft, kind: 'regulation', state: 'draft' }, undefined);
};

export const addRegulationRoute: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/regulations',
    permission: regulation.permissions.write,
    summary: 'Add a regulation change',
    description:
      'Opens a change request for each customer, drafts the release, and assigns documents and reading. Repeating the request duplicates nothing.',
    tag: tagOf(regulation),
    body: regulationBody,
    statuses: {
      201: 'The regulation, with the numbers of its changes',
      409: 'A contract’s compliance entitlement is used up',
    },
    response: addedRegulationSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt: openedAt } = c.var;
      requirePerson(scope);
      const body = await readBody();
      const { id, title, source, effectiveOn, change, release, documents, readers, affects } = body;
      await requireKnown(store, scope, { affects });
      const concerned = await concernedBy(store, scope, body);
      const author = await authorOf(store, scope);
      const customers = [...concerned.keys()];
      const metering = await meteringOf(deps, scope, { ticket: body.ticket, kind: 'compliance', customers });
      await withinContracts(
        deps,
        scope,
        openedAt,
        store.drawForRegulation(scope, { id, openedAt, ...metering }, customers),
      );
      await draftRelease(store, scope, body);
      const changes: { customer: string; no: string }[] = [];
      for (const [customer, sites] of concerned) {
        const content = {
          customer,
          kind: 'configuration' as const,
          ...change,
          title: `${title.zh} / ${title.en}`.slice(0, 200),
          reason: `${id}: ${source}`,
          sites: sites.map((site) => site.id),
          modules: [],
          items: [],
          evidence: [],
          source: { type: 'regulation', id } as const,
        };
        // The key finds the change of an earlier attempt, even if the master data has changed since.
        const request = { key: `regulation/${id}/${customer}`, bodyHash: bodyHash(id) };
        const opened = await store.changes.open(scope, { content, author, openedAt, request });
        if (opened.kind !== 'conflict') changes.push({ customer, no: opened.record.no });
      }
      const added = await store.regulations.create(
        scope,
        {
          id,
          title,
          source,
          effectiveOn,
          changes,
          documents,
          author,
          openedAt,
          ...(release ? { release: { product: release.product, version: release.version } } : {}),
          ...(affects && { affects }),
          reading: { course: `regulation-${id}`.slice(0, 63), people: readers },
        },
        'added',
      );
      const entitlements = await runEntitlements(store, scope, `regulation/${id}`);
      return respond({ ...withDueAt(added), entitlements }, 201);
    },
  });
};
