/** The page behind an owner's mailed link. The link shows the approval; deciding it also needs the mailbox. */
import { titleIn } from '@perennial/compose/summary/read';
import { DomainError } from '@perennial/domain/errors';
import { isConfirmable, waitsFor } from '@perennial/domain/platform/approval/quorum/rules';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import { html } from 'hono/html';
import type { Routes } from '../../../api-deps.ts';
import type { LinkDeps } from '../../personal-link/holder.ts';
import { findReport, formatOf, reportFile } from '../../personal-link/report-file.ts';
import { addPersonalLink, type Visit } from '../../personal-link/route.ts';
import { gateOf } from '../api/gates.ts';
import { decisionForms, takeDecision } from './confirm.ts';
import { enrolmentForm, takeEnrolment } from './enrol.ts';
import { isVendorAddress, type Owner, ownerOf } from './holder.ts';
import { outcomeText, type Refused, reportQuery, summaryOf } from './page.ts';
import { approvalLinkOf } from './url.ts';

/** Why the owner has nothing to do. Undefined if it is their turn. */
const statusOf = async (deps: LinkDeps, owner: Owner): Promise<string | undefined> => {
  const { store, now } = deps;
  const { record, person, scope, locale } = owner;
  const t = confirmationMessages(locale);
  if (!waitsFor(record, person.id, ['customer-owner'], now())) return outcomeText(owner);
  // While Temporal is unavailable, a decision is stored but not yet applied.
  const unapplied = await store.signatures.madeSince(record.tenant, record.no, record.updatedAt + 1);
  if (unapplied.some(({ manifest }) => manifest.signer.id === person.id)) return t('received');
  if (await gateOf(record.subject).whyStale?.(store, scope, record)) return t('outdated');
  return (await isVendorAddress(deps, owner)) ? t('vendorAddress') : undefined;
};

const takeForm = async (visit: Visit, owner: Owner): Promise<Refused | undefined> => {
  try {
    return await (isConfirmable(owner.record) ? takeDecision : takeEnrolment)(visit, owner);
  } catch (e) {
    if (!(e instanceof DomainError)) throw e;
    const t = confirmationMessages(owner.locale);
    if (e.code.startsWith('flow.')) return { text: t('unavailable'), status: 503 };
    if (e.code !== 'approval.refused') throw e;
    const isDoubleClick = e.details.errors?.[0]?.code === 'signature.replayed';
    return isDoubleClick ? undefined : { text: t('changed'), status: 409 };
  }
};

const handle = async (visit: Visit, owner: Owner): Promise<Response> => {
  const { c, deps, form, path, show } = visit;
  const { record, locale } = owner;
  const [format, query] = [formatOf(c), reportQuery(record)];
  const report = format && findReport(record.record.type, format);
  if (report && query) return reportFile(deps, owner, report, query);

  const status = await statusOf(deps, owner);
  const refused = form && !status ? await takeForm(visit, owner) : undefined;
  if (form && !refused) return c.redirect(`${path}#decision`, 303);
  const [title, summary] = [titleIn(record, locale), await summaryOf(visit, owner)];
  if (status)
    return show(title, html`<p id="decision" role="status" class="note written">${status}</p>${summary}`);
  const forms = await (isConfirmable(record) ? decisionForms : enrolmentForm)(visit, owner);
  const fault = refused && html`<p role="alert" class="fault">${refused.text}</p>`;
  return show(title, html`${summary}<div id="decision">${fault}${forms}</div>`, refused?.status);
};

export const ownerLinkRoutes: Routes = (app, deps) =>
  addPersonalLink(app, deps, {
    path: '/hooks/approval/:tenant/:no/:token',
    holderOf: ownerOf,
    newUrl: (signer, { record, address }) => approvalLinkOf(signer, record, address),
    handle,
  });
