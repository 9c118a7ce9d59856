import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { sendDownload } from '@perennial/feature-kit/http/download';
import { addAction } from '@perennial/feature-kit/record/actions';
import { addReadRoutes, findRecord, tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import { refresh } from './actions/refresh.ts';
import { resultStep } from './actions/report-result.ts';
import { followSignature } from './actions/sign.ts';
import { outcomeStep, repeatStep, submitStep } from './actions/steps.ts';
import { detailView, headView } from './api/views.ts';
import { currentPack } from './queries/pack.ts';
import { revalidation } from './records.ts';
import { evidenceFiles } from './rules/pack.ts';
import type { Revalidation } from './rules.ts';

export const routes: Routes = (app, deps) => {
  const { store } = deps;
  const records = store.revalidations;
  const view = detailView(store);
  const around = async (scope: Scope, run: () => Promise<Revalidation>): Promise<Revalidation> => {
    // Its job would do this too, but the response should name the approval.
    const record = await refresh(store, await run());
    await followSignature({ ...deps, consoleUrl: deps.urls.console }, record);
    return findRecord(records, scope, record.no);
  };
  const target = { type: revalidation, records, view, around };

  addReadRoutes(app, revalidation, records, headView(store), view);
  addAction(app, target, resultStep(deps));
  addAction(app, target, outcomeStep(deps));
  addAction(app, target, repeatStep(deps));
  addAction(app, target, submitStep(deps));
  route(app, {
    method: 'get',
    path: '/v1/revalidations/:no/attachments/:sha256',
    permission: 'attachment.read',
    summary: 'Download a file of a test’s evidence',
    tag: tagOf(revalidation),
    response: '*/*',
    handle: async (c) => {
      const { no, sha256 } = c.req.param();
      const { pack } = await currentPack(store, await findRecord(records, c.var.scope, no));
      const named = evidenceFiles(pack).find((one) => one.sha256 === sha256);
      const file = named && (await store.attachments.get(c.var.scope, sha256));
      if (!named || !file) throw notFound(msg('attachment.notFound'));
      return sendDownload(c, file.bytes, file.meta.type, named.name);
    },
  });
};
