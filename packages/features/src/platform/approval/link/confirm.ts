/** The part of the owner's page on which they agree or object, and enter the code. */
import type { Challenge } from '@perennial/domain/platform/signature/rules';
import type { Markup } from '@perennial/feature-kit/http/link-page';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import { html } from 'hono/html';
import type { Visit } from '../../personal-link/route.ts';
import { codeMinutes, confirmWithCode, sendCode } from './code.ts';
import type { Owner } from './holder.ts';
import type { Refused } from './page.ts';

const maxReason = 1_000;

const textOf = ({ form }: Visit, name: string): string => {
  const value = form?.get(name);
  return typeof value === 'string' ? value.trim() : '';
};

const codeForm = ({ formPath }: Visit, { locale, address }: Owner, { hash, manifest }: Challenge): Markup => {
  const t = confirmationMessages(locale);
  return html`<form method="post" action="${formPath}#decision">
<p role="status">${t('codeSent', { address, minutes: codeMinutes })}</p>
${manifest.reason && html`<p class="written">${t('yourObjection', { reason: manifest.reason })}</p>`}
<input type="hidden" name="challenge" value="${hash}">
<label for="code">${t('code')}</label>
<input id="code" name="code" inputmode="numeric" autocomplete="one-time-code" required autofocus>
<button name="action" value="confirm">${t(`submit.${manifest.verdict}`)}</button></form>`;
};

export const decisionForms = async (visit: Visit, owner: Owner): Promise<Markup> => {
  const { deps, formPath } = visit;
  const t = confirmationMessages(owner.locale);
  const challenge = await deps.store.signatures.awaitingCode(owner.scope, owner.no);
  const { verdict, reason } = challenge?.manifest ?? {};
  return html`${challenge ? codeForm(visit, owner, challenge) : html`<p>${t('howItWorks')}</p>`}
<form method="post" action="${formPath}#decision">
<button name="action" value="approve" class="${challenge && 'plain'}">${t(verdict === 'approve' ? 'resend' : 'agree')}</button></form>
<details ${textOf(visit, 'action') === 'reject' ? 'open' : ''}><summary>${t('disagree')}</summary>
<form method="post" action="${formPath}#decision"><label for="reason">${t('reason')}</label>
<textarea id="reason" name="reason" rows="3" maxlength="${maxReason}" required>${textOf(visit, 'reason') || reason}</textarea>
<button name="action" value="reject" class="plain">${t('object')}</button></form></details>`;
};

export const takeDecision = async (visit: Visit, owner: Owner): Promise<Refused | undefined> => {
  const t = confirmationMessages(owner.locale);
  const [action, reason] = [textOf(visit, 'action'), textOf(visit, 'reason')];
  if (action === 'confirm') {
    const answer = { hash: textOf(visit, 'challenge'), code: textOf(visit, 'code') };
    const outcome = await confirmWithCode(visit.deps, owner, answer);
    return outcome === 'done' ? undefined : { text: t(outcome), status: 422 };
  }
  if (action !== 'approve' && action !== 'reject') return undefined;
  if (action === 'reject' && (reason === '' || reason.length > maxReason))
    return { text: t('reasonNeeded', { max: maxReason }), status: 422 };
  const waitMs = await sendCode(visit.deps, owner, {
    verdict: action,
    ...(action === 'reject' && { reason }),
  });
  return waitMs > 0
    ? { text: t('tooSoon', { minutes: Math.ceil(waitMs / 60_000) }), status: 409 }
    : undefined;
};
