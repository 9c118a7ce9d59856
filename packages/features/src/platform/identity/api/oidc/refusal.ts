import { DomainError } from '@perennial/domain/errors';
import { type ProviderRefusal, providerRefusals } from '@perennial/domain/platform/people/provider';
import { type Message, msg } from '@perennial/messages/message';

/** A refused sign-in by a provider; the caller hears the reason, the security administrators read it. */
export class SignInRefused extends DomainError {
  readonly reason: ProviderRefusal;
  /** Id of the person it was about, where that is known. */
  readonly person: string | undefined;

  constructor(
    reason: ProviderRefusal,
    { person, retryAfterS, hint }: { person?: string; hint?: Message; retryAfterS?: number } = {},
  ) {
    const message =
      hint === undefined
        ? providerRefusals[reason]
        : msg('list.sentences', { sentences: [providerRefusals[reason], hint] });
    super(reason === 'account-locked' ? 'auth.locked' : 'auth.invalid', message, {
      errors: [{ path: '', code: reason, ...message }],
      ...(retryAfterS === undefined ? {} : { retryAfterS }),
    });
    this.name = 'SignInRefused';
    this.reason = reason;
    this.person = person;
  }
}
