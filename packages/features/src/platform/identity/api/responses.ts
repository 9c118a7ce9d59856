import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { roles } from '@perennial/domain/scope/rules';
import { instant, jsonObject, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const passkeyChallengeSchema = model('PasskeyChallenge', {
  challenge: z.string(),
  rpId: z.string(),
  userVerification: z.string(),
  timeout: z.number(),
});

export const sessionSchema = model('Session', {
  id: z.string(),
  userAgent: z.string().optional(),
  createdAt: instant,
  seenAt: instant,
  endsAt: instant,
  current: z.boolean().describe('Whether this request was made with it'),
});

export const passkeySchema = model('Passkey', {
  id: z.string(),
  name: z.string(),
  lastUsedAt: instant.optional(),
  aaguid: z.string(),
  transports: z.array(z.string()),
  backedUp: z.boolean(),
  createdAt: instant,
});

export const meSchema = model('Me', {
  session: z
    .object({
      endsInMs: z.number(),
      extendable: z.boolean().describe('Whether activity postpones the end'),
      codeOnly: z.boolean().optional().describe('A mailed code alone opened it'),
    })
    .optional(),
  id: z.string(),
  tenant: z.string(),
  name: z.string(),
  customer: z.string().optional(),
  email: z.string().optional(),
  phone: z.string().optional(),
  timeZone: z.string(),
  may: z.array(z.string()),
  vendorName: z.string().optional(),
  hotline: z.string().optional(),
  optionalReasons: z.boolean().optional(),
  services: z
    .array(z.enum(serviceKeys))
    .optional()
    .describe('For the short menu: the services that the vendor’s contracts include'),
  confirmByMail: z.boolean().optional().describe('Customers’ owners need no account or training record'),
  logoUrl: z.string().optional().describe('The path of the vendor’s logo'),
  roles: z.array(z.enum(roles)),
});

export const identityProviderSchema = model('IdentityProvider', {
  id: z.string(),
  name: z.string(),
  customer: z.string().optional(),
  changedAt: instant,
  issuer: z.string(),
  clientId: z.string(),
  clientSecret: z.string(),
  emailDomains: z.array(z.string()),
  trustsMfa: z.boolean(),
  active: z.boolean(),
  by: z.string(),
  rev: z.number(),
  links: z.object({ signIn: z.string(), redirectUri: z.string() }),
});

export const sessionTokenSchema = model('SessionToken', { token: z.string() });

/** Has `token`, or `twoFactorRedirect` if the account needs a one-time code next. */
export const signInSchema = model('SignIn', {
  token: z.string().optional(),
  redirect: z.boolean().optional(),
  user: jsonObject.optional(),
  twoFactorRedirect: z.boolean().optional(),
  twoFactorMethods: z.array(z.string()).optional(),
});

export const totpSetupSchema = model('TotpSetup', {
  totpURI: z.string(),
  backupCodes: z.array(z.string()),
  qr: z.object({ size: z.number(), path: z.string() }).describe('A QR code as an SVG path'),
});
