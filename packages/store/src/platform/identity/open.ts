import type { StoreContext } from '../../core/context.ts';
import { guarded } from '../../core/outage.ts';
import { vendorRepository } from '../vendor/repository.ts';
import { accountChangesOf } from './account-changes.ts';
import { activationRepository } from './activation.ts';
import { ceremonyRepository } from './ceremonies.ts';
import { clerkRepository } from './clerks.ts';
import { externalIdentityRepository } from './external.ts';
import { grantRepository } from './grants.ts';
import { linkRepository } from './links.ts';
import { loginRepository } from './logins.ts';
import { notifiedRoles } from './notified-roles.ts';
import { passkeyRepository } from './passkeys.ts';
import { providerRepository } from './providers.ts';
import { sentCodeRepository } from './sent-codes.ts';
import { sessionRepository } from './sessions.ts';
import { trainingRepository } from './training.ts';

export const identityStore = (context: StoreContext) => ({
  vendors: guarded(vendorRepository(context)),
  logins: guarded(loginRepository(context)),
  sessions: guarded(sessionRepository(context)),
  clerks: guarded(clerkRepository(context)),
  sentCodes: guarded(sentCodeRepository(context)),
  grants: guarded(grantRepository(context)),
  /** As in `grants`, but the person is also notified as the role, or no longer. */
  notifiedRoles: guarded(notifiedRoles(context)),
  activation: guarded(activationRepository(context)),
  accountChanges: accountChangesOf(context),
  training: guarded(trainingRepository(context)),
  links: guarded(linkRepository(context)),
  providers: guarded(providerRepository(context)),
  external: guarded(externalIdentityRepository(context)),
  passkeys: guarded(passkeyRepository(context)),
  ceremonies: guarded(ceremonyRepository(context)),
});
