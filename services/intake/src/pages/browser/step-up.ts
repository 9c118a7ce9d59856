/** Signing one approval: read it, choose, see exactly what is signed, and prove who signs. */

import type { Approval, Challenge, Passkey } from './approval-types.ts';
import { el, facts } from './dom.ts';
import { action, codeField, form, passwordField } from './form.ts';
import { ask } from './http.ts';
import { goTo, label, show, t } from './page.ts';
import { startWith } from './start.ts';
import { basisOf } from './step-up-basis.ts';
import { manifestFacts, overview, signerFacts, statementOf } from './step-up-facts.ts';
import { withSummary } from './step-up-summary.ts';
import { askPasskey, hasPasskeys } from './webauthn.ts';

const url = new URL(location.href);
const no = decodeURIComponent(url.pathname.split('/').at(-1) ?? '');
const api = `/v1/approvals/${encodeURIComponent(no)}`;
const given = (name: string): string | undefined => url.searchParams.get(name) ?? undefined;
const purpose = given('purpose') ?? 'approve';
const verb = purpose === 'approve' ? 'sign' : purpose;

type Outcome = { state: string; signature: string; signatures: readonly { id: string }[] };

const signed = ({ state, signature, signatures }: Outcome): void =>
  show(() => ({
    title: t('signed'),
    body: [
      signatures.some(({ id }) => id === signature) ? undefined : el('p', {}, t('signedLater')),
      facts([
        [t('state'), label('approvalState', state)],
        [t('signature'), signature],
      ]),
      el('p', {}, el('a', { href: '/sign-in' }, t('waiting'))),
    ],
  }));

/** What was shown goes back as it came. */
const answer = async ({ challenge, manifest }: Challenge, proof: object): Promise<void> => {
  const { verdict, meaning, reason } = manifest;
  const body = { challenge, verdict, meaning, ...(reason === undefined ? {} : { reason }), ...proof };
  signed(await ask<Outcome>('POST', `${api}/${verb}`, body));
};

const confirm = (approval: Approval, passkeys: readonly Passkey[], shown: Challenge): void =>
  show(() => ({
    title: t('reviewAndSign'),
    toRead: true,
    body: [
      ...withSummary(shown.manifest, statementOf(shown.manifest), manifestFacts(shown, passkeys)),
      shown.manifest.summary && signerFacts(shown),
      shown.passkey
        ? action(t('signWithPasskey'), async () => {
            if (shown.passkey) await answer(shown, { assertion: await askPasskey(shown.passkey) });
          })
        : form({
            fields: [passwordField(), codeField()],
            button: t('sign'),
            submit: ({ password, code }) => answer(shown, { password, totp: code }),
          }),
      action(t('restart'), async () => choose(approval, passkeys), 'plain'),
    ],
  }));

const radio = (name: string, value: string, text: string, checked: boolean): HTMLElement =>
  el('label', { class: 'choice' }, el('input', { type: 'radio', name, value, checked }), text);

const group = (legend: string, ...choices: HTMLElement[]): HTMLElement =>
  el('fieldset', {}, el('legend', {}, legend), ...choices);

const choices = ({ outdated }: Approval, passkeys: readonly Passkey[]): HTMLElement[] => [
  ...(purpose === 'break-glass'
    ? []
    : [
        group(
          t('verdict'),
          outdated
            ? el('p', { class: 'note' }, outdated)
            : radio('verdict', 'approve', t('approve'), given('verdict') !== 'reject'),
          radio('verdict', 'reject', t('reject'), Boolean(outdated) || given('verdict') === 'reject'),
        ),
      ]),
  group(
    t('method'),
    ...passkeys.map(({ id, name }, i) => radio('how', id, `${t('byPasskey')}: ${name}`, i === 0)),
    radio('how', 'password', t('byPassword'), passkeys.length === 0),
  ),
];

const choose = (approval: Approval, passkeys: readonly Passkey[]): void =>
  show(() => ({
    title: t('stepUp'),
    toRead: true,
    body: [
      purpose === 'approve'
        ? undefined
        : el('p', { class: 'note' }, t(purpose === 'review' ? 'reviewing' : 'emergency')),
      ...withSummary(
        approval,
        statementOf(approval),
        basisOf(approval),
        el('h2', {}, t('details')),
        overview(approval),
      ),
      approval.waitsForMe || purpose !== 'approve' ? undefined : el('p', { class: 'note' }, t('notNeeded')),
      form({
        fields: [
          {
            name: 'reason',
            label: t('reason'),
            hint: t('reasonHint'),
            optional: true,
            value: given('reason') ?? '',
          },
        ],
        more: choices(approval, passkeys),
        button: t('continueToSigning'),
        submit: async ({ verdict = 'approve', how, reason }) => {
          const shown = await ask<Challenge>('POST', `${api}/challenge`, {
            purpose,
            verdict,
            ...(reason ? { reason } : {}),
            ...(given('role') ? { role: given('role') } : {}),
            ...(given('onBehalfOf') ? { onBehalfOf: given('onBehalfOf') } : {}),
            ...(how === 'password' ? {} : { authentication: 'passkey', credential: how }),
          });
          confirm(approval, passkeys, shown);
        },
      }),
    ],
  }));

await startWith(async () => {
  const [approval, { items }] = await Promise.all([
    ask<Approval>('GET', api),
    ask<{ items: readonly Passkey[] }>('GET', '/auth/passkeys'),
  ]);
  choose(approval, hasPasskeys() ? items : []);
}, goTo);
