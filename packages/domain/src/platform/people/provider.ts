/** Identity providers: where an organisation's people prove who they are (OpenID Connect). They give no rights. */

import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { registerId } from '../../customers/register/schema.ts';
import { mailDomainOf } from '../../desk/inbound/mail-domain.ts';
import { rule } from '../../input/rule.ts';

const domain = z
  .string()
  .toLowerCase()
  .max(253)
  .regex(/^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z][a-z0-9-]*[a-z0-9]$/, rule('provider.domainFormat'));

/** As its own discovery document writes it: anything beside the address would never compare equal. */
const issuer = z.url(rule('provider.issuerUrl')).refine((given) => {
  const url = URL.parse(given);
  return url !== null && url.search === '' && url.hash === '' && url.username === '' && url.password === '';
}, rule('provider.issuerParts'));

export const providerName = registerId;

export const providerBody = z.strictObject({
  issuer: issuer.max(500),
  clientId: z.string().trim().min(1).max(200),
  clientSecret: z
    .string()
    // Of a name of its own kind: the provider is told it, and must not be told a database's password.
    .regex(/^secret:OIDC_[A-Z0-9_]{1,58}$/, rule('provider.secretName')),
  customer: registerId
    .optional()
    .describe('The customer whose users it signs in. Default: the vendor’s staff'),
  emailDomains: z
    .array(domain)
    .min(1, rule('input.atLeastOne'))
    .max(50)
    .describe('Email domains whose accounts it may link to. Subdomains are not included'),
  trustsMfa: z
    .boolean()
    .default(false)
    .describe('Whether a second factor that it reports (`amr`, `acr`) replaces the account’s one-time code'),
  active: z.boolean().default(true),
});
export type ProviderDraft = z.output<typeof providerBody>;

export type IdentityProvider = ProviderDraft & {
  /** `{tenant}.{name}`: what addresses of sign-in name. */
  id: string;
  tenant: string;
  name: string;
  /** From 1; a changed provider is asked anew. */
  rev: number;
  changedAt: number;
  by: string;
};

/** Why a sign-in by a provider is refused. */
export const providerRefusals = {
  'state-missing': msg('provider.stateMissing'),
  'state-foreign': msg('provider.stateForeign'),
  'state-expired': msg('provider.stateExpired'),
  'state-used': msg('provider.stateUsed'),
  'provider-refused': msg('provider.refused'),
  'wrong-nonce': msg('provider.wrongNonce'),
  'wrong-issuer': msg('provider.wrongIssuer'),
  'wrong-audience': msg('provider.wrongAudience'),
  'token-expired': msg('provider.tokenExpired'),
  'bad-token': msg('provider.badToken'),
  'email-missing': msg('provider.emailMissing'),
  'email-unverified': msg('provider.emailUnverified'),
  'email-foreign': msg('provider.emailForeign'),
  'person-unknown': msg('provider.personUnknown'),
  'person-disabled': msg('provider.personDisabled'),
  'account-linked': msg('provider.accountLinked'),
  'account-locked': msg('provider.accountLocked'),
} as const;
export type ProviderRefusal = keyof typeof providerRefusals;

/** Whether the provider may speak for the address: its very domain, for a subdomain may be somebody else's. */
export const speaksFor = ({ emailDomains }: Pick<ProviderDraft, 'emailDomains'>, email: string): boolean => {
  return email.lastIndexOf('@') > 0 && emailDomains.includes(mailDomainOf(email));
};

/** Of OpenID's EAP profile (phishing-resistant), PAPE and REFEDS: contexts that demand more than one factor. */
const strongContexts = [
  'phr',
  'phrh',
  'http://schemas.openid.net/pape/policies/2007/06/multi-factor',
  'https://refeds.org/profile/mfa',
];

/** Whether the provider says that more than one factor was shown. Single methods of RFC 8176 do not add up here. */
export const saysMfa = ({ amr, acr }: { amr?: unknown; acr?: unknown }): boolean =>
  (Array.isArray(amr) && amr.includes('mfa')) || strongContexts.some((one) => one === acr);

/**
 * Whether the provider vouches for the `email` claim beside these. Microsoft Entra ID never sends `email_verified`, and a
 * tenant's administrator can set `email` to anything. Its optional claim `xms_edov` says that the owner of the address's
 * domain was verified; some of its tokens carry that as a string.
 */
export const saysEmailVerified = (claims: Readonly<Record<string, unknown>>): boolean =>
  claims.email_verified === undefined
    ? [true, 'true', '1'].some((yes) => yes === claims.xms_edov)
    : claims.email_verified === true;
