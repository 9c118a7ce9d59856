import { requireRev } from '@perennial/domain/desk/article/steps';
import type { Procedure } from '@perennial/domain/platform/access/rules';
import type { Stamp } from '@perennial/domain/platform/revision/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { route } from '@perennial/service-kit/route';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import type { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { openCauses } from '../../training/actions/causes.ts';
import { requireKnown } from '../../training/actions/references.ts';
import { distribute, requestOf } from '../../training/api/index.ts';
import { createDocument, editedDocument, storeDraft } from '../actions/draft.ts';
import { followDocument, signersOf } from '../actions/follow.ts';
import { documentEdit, documentSettings, newDocument, stepBodies } from '../model.ts';
import { textOf } from '../queries/content.ts';
import { destroy, discard, recall, review, submit, withdraw, withSettings } from '../rules/steps.ts';
import { type ControlledDocument, latestOf, stateOf } from '../rules.ts';
import { documentSchema, documentViewer, tag } from './responses.ts';

type Document = ControlledDocument;
type Common = { rev?: number | undefined; reason?: string | undefined };

/** The audit trail has a text's hash, not the text. */
const audited = ({
  type,
  owner,
  audience,
  dueDays,
  reviewMonths,
  keepYears,
  reviewOn,
  revisions,
}: Document) => ({
  type,
  owner,
  audience,
  dueDays,
  reviewMonths,
  keepYears,
  reviewOn,
  ...Object.fromEntries(
    revisions.map((one) => [
      `revision-${one.number}`,
      { ...one.content, state: one.destruction ? 'destroyed' : stateOf(one) },
    ]),
  ),
});

export const writeRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const shared = { method: 'post', tag, response: documentSchema } as const;
  route(app, {
    ...shared,
    path: '/v1/documents',
    permission: 'document.write',
    keyed: true,
    summary: 'Add a controlled document as a draft',
    body: newDocument,
    statuses: { 201: 'The document' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const document = await createDocument(deps, scope, body, requestOf(c, body));
      return respond((await documentViewer(deps, scope))(document), 201);
    },
  });
  const addStep = <Body extends Common>(
    [name, action, permission, summary]: [string, string, Procedure, string],
    schema: z.ZodType<Body>,
    next: (old: Document, body: Body, stamp: Stamp, scope: Scope) => Document | Promise<Document>,
  ): void =>
    route(app, {
      ...shared,
      path: `/v1/documents/:no/${name}`,
      ...(['draft', 'settings'].includes(name) && { record: 'document/:no' }),
      permission,
      summary,
      body: schema,
      handle: async (c, { readBody, respond }) => {
        const { scope } = c.var;
        const stored = await findRecord(store.documents, scope, c.req.param('no') ?? '');
        const body = await readBody();
        const { rev = stored.rev, reason } = body;
        requireRev(stored, rev);
        const found = await followDocument(deps, scope, stored);
        const record = await next(found, body, { by: scope.actor.id, at: now(), note: reason }, scope);
        const changes = changesOf(audited(found), audited(record));
        const saved = await store.documents.update(
          scope,
          found.no,
          (old) => {
            requireRev(old, found.rev);
            return { record, action, changes, ...(reason && { reason }) };
          },
          async (session) => {
            const abandoned = record.recalls > found.recalls && latestOf(found).submission?.waitsFor;
            if (abandoned)
              await store.jobs.queue(session, 'offer-withdrawal', { tenant: scope.tenant, id: abandoned });
          },
        );
        const document = await followDocument(deps, scope, saved ?? found);
        if (permission === 'document.control') await distribute(deps, scope, found.no);
        return respond((await documentViewer(deps, scope))(document));
      },
    });
  addStep(
    ['draft', 'edited', 'document.write', 'Edit the draft, or start the next revision'],
    documentEdit,
    (old, body, _, scope) => editedDocument(deps, scope, old, body),
  );
  addStep(
    ['submit', 'submitted', 'document.write', 'Submit the draft for a signed review and approval'],
    stepBodies.submit,
    async (old, chosen, stamp, scope) =>
      submit(old, await storeDraft(deps, scope, old), await signersOf(deps, scope, old, chosen), stamp),
  );
  addStep(
    ['recall', 'recalled', 'document.write', 'Make a submitted revision that is not in effect a draft again'],
    stepBodies.recall,
    async (old, _, stamp, scope) => ({
      ...recall(old, stamp),
      draftText: await textOf(store, scope, old, latestOf(old)),
    }),
  );
  addStep(
    ['discard', 'discarded', 'document.write', 'Discard the revision that is not in effect yet'],
    stepBodies.discard,
    (old, _, stamp) => ({ ...discard(old, stamp), draftText: undefined }),
  );
  addStep(
    ['settings', 'changed', 'document.control', 'Change the distribution, owner or periods'],
    documentSettings,
    async (old, { rev: _, reason: __, ...settings }, ___, scope) => {
      await requireKnown(store, scope, settings);
      return withSettings(old, settings);
    },
  );
  addStep(
    ['review', 'confirmed', 'document.control', 'Record a periodic review that finds no change necessary'],
    stepBodies.review,
    async (old, { causes }, stamp, scope) => {
      await requireKnown(store, scope, { causes });
      return review(old, causes ?? (await openCauses(store, scope)).ofDocument(old), stamp);
    },
  );
  addStep(
    ['withdraw', 'withdrawn', 'document.control', 'Withdraw the effective revision'],
    stepBodies.withdraw,
    (old, _, stamp) => withdraw(old, stamp),
  );
  addStep(
    [
      'destroy',
      'destroyed',
      'document.control',
      'Record the destruction of a revision after its retention period',
    ],
    stepBodies.destroy,
    (old, { revision }, stamp) => destroy(old, revision, stamp),
  );
};
