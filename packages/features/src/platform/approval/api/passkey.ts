import { type DomainError, invalidField } from '@perennial/domain/errors';
import type { challengeBody } from '@perennial/domain/platform/approval/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { Passkey } from '@perennial/store/platform/identity/port';
import type { z } from 'zod';
import type { Store } from '../../../store.ts';

const faulty = (code: string, message: Message): DomainError => invalidField('/credential', code, message);

/**
 * The passkey that is to answer stands in the manifest, so it is chosen before. Undefined for password and code.
 * @throws DomainError `request.invalid` where it is not the signer's, or has to be named
 */
export const passkeyFor = async (
  store: Pick<Store, 'identity'>,
  { tenant, actor }: Scope,
  { authentication, credential }: z.output<typeof challengeBody>,
): Promise<Passkey | undefined> => {
  if (authentication !== 'passkey') {
    if (credential === undefined) return undefined;
    throw faulty('unexpected', msg('approval.credentialUnexpected'));
  }
  const own = await store.identity.passkeys.ofPerson(tenant, actor.id);
  if (own.length === 0) throw faulty('none', msg('approval.noPasskey'));
  const named = credential === undefined ? own : own.filter(({ id }) => id === credential);
  const [passkey] = named;
  if (!passkey) throw faulty('unknown', msg('approval.foreignPasskey'));
  if (named.length > 1) throw faulty('several', msg('approval.choosePasskey'));
  return passkey;
};
