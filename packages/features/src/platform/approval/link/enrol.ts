/** The part of the owner's page that leads to their first signature. */
import { invitationMs } from '@perennial/domain/platform/people/sign-in';
import type { Markup } from '@perennial/feature-kit/http/link-page';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import { html } from 'hono/html';
import { acknowledgeNotice, noticeLines } from '../../people/actions/signing-notice.ts';
import { countSending } from '../../personal-link/code-limits.ts';
import type { LinkDeps } from '../../personal-link/holder.ts';
import type { Visit } from '../../personal-link/route.ts';
import type { Owner } from './holder.ts';
import type { Refused } from './page.ts';
import { consoleLinkOf } from './url.ts';

const nextStep = async (
  { store: { identity } }: LinkDeps,
  { record: { tenant, customer }, person }: Owner,
): Promise<'sign' | 'acknowledge' | 'invite'> => {
  if (!(await identity.grants.listedOwner(tenant, customer, person.id))) return 'sign';
  return (await identity.logins.ofPerson(tenant, person.id)).length > 0 ? 'acknowledge' : 'invite';
};

export const enrolmentForm = async ({ deps, formPath }: Visit, owner: Owner): Promise<Markup> => {
  const { locale, scope, no, person, address } = owner;
  const t = confirmationMessages(locale);
  const step = await nextStep(deps, owner);
  if (step === 'sign')
    return html`<p><a class="button" href="${consoleLinkOf(deps.consoleUrl, no)}">${t('toSigning')}</a></p>`;
  const button = (text: string): Markup =>
    html`<form method="post" action="${formPath}#decision"><button name="action" value="${step}">${text}</button></form>`;
  if (step === 'acknowledge')
    return html`<h2>${t('notice.title')}</h2>${noticeLines(locale).map((line) => html`<p>${line}</p>`)}${button(t('notice.accept'))}`;
  const isInvited = (await deps.store.identity.links.invitations(scope)).some(
    (one) => one.person === person.id,
  );
  return isInvited
    ? html`<p role="status">${t('invited', { address })}</p>${button(t('inviteAgain'))}`
    : html`<p>${t('needsSignature')}</p>${button(t('invite'))}`;
};

/** The invitation is mailed, not shown: a reply to the request can quote this page's link to the vendor. */
const invite = async (deps: LinkDeps, owner: Owner): Promise<Refused | undefined> => {
  const { logins, links } = deps.store.identity;
  const { scope, no, person, locale } = owner;
  const t = confirmationMessages(locale);
  const email = owner.address.toLowerCase();
  if (await logins.byEmail(email)) return { text: t('addressTaken'), status: 409 };
  const waitMs = await countSending(deps, `${scope.tenant}/invitation/${person.id}`);
  if (waitMs > 0) return { text: t('tooSoon', { minutes: Math.ceil(waitMs / 60_000) }), status: 409 };
  const query = new URLSearchParams({ next: consoleLinkOf(deps.consoleUrl, no) });
  const page = `${deps.identity?.linkPage ?? `${deps.urls.self}/accept`}?${query}`;
  await links.create(
    scope,
    {
      person: person.id,
      purpose: 'invitation',
      email,
      customer: person.customer,
      expiresAt: deps.now() + invitationMs,
    },
    {
      reason: t('invite.reason', { no }),
      mail: { name: person.name, locale, timeZone: person.timeZone, page },
    },
  );
  return undefined;
};

export const takeEnrolment = async ({ deps, form }: Visit, owner: Owner): Promise<Refused | undefined> => {
  const step = await nextStep(deps, owner);
  if (form?.get('action') !== step) return undefined;
  if (step === 'acknowledge') await acknowledgeNotice(deps, owner.scope, owner.person);
  return step === 'invite' ? invite(deps, owner) : undefined;
};
