/**
 * A confirmation is a signing challenge that is answered with a mailed code. The code is derived from the challenge,
 * so it holds for one decision on one text, and works once.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { confirmationThread } from '@perennial/channels/email/trace';
import { titleIn } from '@perennial/compose/summary/read';
import { refusalOfSignature } from '@perennial/domain/platform/approval/quorum/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { maxFailures, sentCode } from '@perennial/domain/platform/people/sign-in';
import { manifestHash } from '@perennial/domain/platform/signature/hash';
import type { Challenge, Manifest } from '@perennial/domain/platform/signature/rules';
import { ringOf } from '@perennial/store/platform/master-key/ring';
import { notify } from '@perennial/store/platform/notification/notify';
import { countSending, takeSlot } from '../../personal-link/code-limits.ts';
import type { LinkDeps } from '../../personal-link/holder.ts';
import { requireCurrent, ruleError } from '../api/find.ts';
import { asSigned, manifestOf } from '../api/manifest.ts';
import { submitSignature } from '../api/submit.ts';
import type { Owner } from './holder.ts';
import { approvalLinkOf } from './url.ts';

export const codeMinutes = 10;

const codeOf = ({ master }: LinkDeps, { address }: Owner, { hash }: Challenge): string => {
  const mac = createHmac('sha256', ringOf(master).active)
    .update(`confirmation\0${hash}\0${address}`)
    .digest();
  return String(mac.readUIntBE(0, 6) % 1_000_000).padStart(6, '0');
};

/** Returns 0, or the milliseconds until another code can be sent. */
export const sendCode = async (
  deps: LinkDeps,
  owner: Owner,
  decision: Pick<Manifest, 'verdict' | 'reason'>,
): Promise<number> => {
  const { store } = deps;
  const { scope, record, name, person, address, locale, vendorName } = owner;
  const { tenant, customer, no } = record;
  const { verdict, reason } = decision;
  const now = deps.now();
  await requireCurrent(store, scope, record, verdict);
  const wanted = { ...decision, purpose: 'approve', authentication: 'mailed-code' } as const;
  const manifest = manifestOf(record, scope, wanted, { name, now });
  const refusal = refusalOfSignature(record, asSigned(manifest, now));
  if (refusal) throw ruleError(refusal);

  const last = await store.signatures.awaitingCode(scope, no);
  const isRepeat = last?.manifest.verdict === verdict && last.manifest.reason === reason;
  if (isRepeat && now < last.issuedAt + sentCode.resendMs) return 0;
  const waitMs = await countSending(deps, `${tenant}/${no}/${person.id}/${verdict}`);
  if (waitMs > 0) return waitMs;

  const challenge = {
    hash: manifestHash(manifest),
    manifest,
    issuedAt: now,
    expiresAt: now + codeMinutes * 60_000,
  };
  await store.signatures.issue(scope, challenge);
  await store.deliveries.queue(
    notify({
      id: `confirmation/${tenant}/${challenge.hash}`,
      tenant,
      customer,
      event: 'confirmationCode',
      about: confirmationThread,
      now,
      to: [{ id: person.id, locale, contacts: { email: address } }],
      letter: {
        kind: 'confirmationCode',
        name,
        code: codeOf(deps, owner, challenge),
        minutes: codeMinutes,
        verdict,
        title: titleIn(record, locale),
        vendorName: vendorName ?? '',
        page: approvalLinkOf(deps, record, address),
      },
    }),
  );
  return 0;
};

/** `hash` is that of the challenge which the page showed. */
export const confirmWithCode = async (
  deps: LinkDeps,
  owner: Owner,
  { hash, code }: { hash: string; code: string },
): Promise<'done' | 'wrongCode' | 'oldCode'> => {
  const { store } = deps;
  const { scope, record, address } = owner;
  const challenge = await store.signatures.awaitingCode(scope, record.no);
  if (challenge?.hash !== hash || !(await takeSlot(deps, `try ${hash}`, maxFailures, challenge.expiresAt)))
    return 'oldCode';
  // Chinese keyboards can type full-width digits.
  const digits = code.normalize('NFKC').replaceAll(/\s/g, '');
  const expected = Buffer.from(codeOf(deps, owner, challenge));
  if (!/^\d{6}$/.test(digits) || !timingSafeEqual(Buffer.from(digits), expected)) {
    await store.signatures.refuse(scope, record.no, { reason: 'wrong-code', challenge: hash });
    return 'wrongCode';
  }
  await requireCurrent(store, scope, record, challenge.manifest.verdict);
  // A signature is never erased, so it names the address only by its hash.
  await submitSignature(deps, scope, record, {
    name: 'sign',
    challenge,
    proof: { account: `email:${textHash(address.toLowerCase())}` },
  });
  return 'done';
};
