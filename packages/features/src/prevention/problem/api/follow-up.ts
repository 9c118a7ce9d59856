/** A problem's known error and actions. Each is a record of its own, created once however often the request repeats. */
import { takeArticleStep } from '@perennial/domain/desk/article/steps';
import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import { invalidField, refusedBy } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Routes } from '../../../api-deps.ts';
import { articleMail } from '../../../desk/article/actions/notify.ts';
import { problemMessages } from '../messages.ts';
import { problemBodies as bodies } from '../model.ts';
import { requireNoOtherCustomer, requireStaff } from './guards.ts';
import { addStepRoute } from './step-route.ts';

export const addFollowUpRoutes: Routes = (app, { store, now }) => {
  addStepRoute(app, store, {
    name: 'known-error',
    body: bodies.knownError,
    summary: 'Submit the workaround to the knowledge base, where a reviewer publishes it as a known error',
    async apply(old, body, scope) {
      const { no, knownError, incidents } = old;
      if (knownError)
        throw refusedBy(
          'record.illegalTransition',
          'exists',
          msg('problemRecord.hasKnownError', { no, article: knownError }),
        );
      const { title, symptoms, workaround, language, visibility } = body;
      const t = problemMessages(language);
      const draft = await store.articles.create(scope, {
        content: {
          language,
          visibility,
          roles: [],
          modules: [...new Set(incidents.map(({ module }) => module))].filter((id) => id !== unknownPlace),
          title: t('knownErrorTitle', { title }).slice(0, 200).toWellFormed(),
          body: `## ${t('symptoms')}\n\n${symptoms}\n\n## ${t('workaround')}\n\n${workaround}`,
        },
        // The review then also looks for the name of that ticket's requester.
        ticket: incidents[0]?.no,
        request: { key: bodyHash([scope.tenant, no, body]), bodyHash: bodyHash(body) },
      });
      const reviewers = (await staffOrLeads(store, scope, [])).filter(({ id }) => id !== scope.actor.id);
      if (draft.latest.state === 'draft')
        await store.articles.update(scope, draft.no, (article) => {
          const change = takeArticleStep(article, 'submit', { by: scope.actor.id, at: now() });
          return {
            ...change,
            action: 'submitted',
            deliveries: articleMail(change.article, 'submitted', reviewers, now()),
          };
        });
      return { ...old, workaround, knownError: draft.no };
    },
  });
  addStepRoute(app, store, {
    name: 'action',
    body: bodies.action,
    summary: 'Add a corrective or preventive action, as an improvement action of a contract',
    async apply(old, { kind, what, owner, dueOn, contract: named }, scope) {
      const { no, incidents } = old;
      const contracts = [...new Set(incidents.map((one) => one.contract))];
      if (contracts.length === 0)
        throw invalidField('/contract', 'noIncident', msg('problemRecord.needsIncident', { no }));
      const wanted = named ?? (contracts.length === 1 ? contracts[0] : undefined);
      const { contract, customer } = incidents.find((one) => one.contract === wanted) ?? {};
      if (!contract || !customer)
        throw invalidField('/contract', 'unknown', msg('problemRecord.whichContract', { contracts }));
      await requireStaff(store, scope, owner);
      await requireNoOtherCustomer(store, scope, { path: '/what', text: what, readers: [customer] });
      const action = await store.improvements.create(scope, {
        contract,
        customer,
        what,
        owner,
        dueOn,
        because: no,
        state: 'open',
        openedAt: now(),
        openedBy: scope.actor.id,
      });
      const others = old.actions.filter((one) => one.no !== action.no);
      return { ...old, state: 'investigating', actions: [...others, { no: action.no, kind, customer }] };
    },
  });
};
