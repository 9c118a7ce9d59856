import type { SecurityKind } from '@perennial/domain/platform/security-event/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { type Cause, entryOf, type Noted } from '../audit/entry.ts';
import { recordSecurityEvent } from '../security-event/record.ts';

type IdentityNote = Noted & {
  type: 'login' | 'session' | 'grant' | 'training' | 'link' | 'identity-provider' | 'passkey';
};

/** What a security administrator has to look at as well. */
const watched: Readonly<Record<string, SecurityKind>> = {
  'security.lockedOut': 'lockout',
  'role.granted': 'grant',
  'role.revoked': 'grant',
  'invitation.createdAndShown': 'grant',
  'reset.created': 'reset',
  'recovery.used': 'reset',
  'login.signingSuspended': 'reset',
  'identity-provider.created': 'identity-provider',
  'identity-provider.changed': 'identity-provider',
  'identity-provider.deleted': 'identity-provider',
  'security.passkeyCounter': 'passkey-counter',
};

/** One event of an identity record, in the transaction of its change. */
export const note = async (
  rows: Collections,
  session: Session,
  cause: Cause,
  noted: IdentityNote,
): Promise<void> => {
  await appendAudit(rows, session, [entryOf(cause, noted)]);
  const kind = Object.hasOwn(watched, noted.action) ? watched[noted.action] : undefined;
  if (kind === undefined) return;
  const detail = { action: noted.action, record: `${noted.type}/${noted.id}` };
  await recordSecurityEvent(rows, session, cause, { kind, detail }, noted.at);
};
