import type { Routes } from '../../../api-deps.ts';
import { addPersonalLink } from '../../../platform/personal-link/route.ts';
import { documentHolderOf } from './holder.ts';
import { noticePage } from './notice-page.ts';
import { reportPage } from './report-page.ts';
import { documentLinkOf } from './url.ts';

export const documentLinkRoutes: Routes = (app, deps) =>
  addPersonalLink(app, deps, {
    path: '/hooks/document/:tenant/:customer/:kind/:no/:token',
    holderOf: documentHolderOf,
    newUrl: (signer, { ref, address }) => documentLinkOf(signer, ref, address),
    handle: (visit, holder) => (holder.ref.kind === 'change-notice' ? noticePage : reportPage)(visit, holder),
  });
