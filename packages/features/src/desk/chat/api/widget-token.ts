/** The ERP signs a short-lived token with the channel's key. The widget exchanges it for a session, which it keeps in memory. */
import { createHmac } from 'node:crypto';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { type WidgetClaims, widgetClaims } from '@perennial/domain/desk/chat/schema';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { errors, jwtVerify, SignJWT } from 'jose';

type Widget = OpenChannel<'widget'>;

const maxTokenS = 600;
/** The ERP's clock may differ from ours. */
const toleranceS = 60;
const sessionS = 8 * 3_600;

export const badToken = (detail: string): DomainError =>
  new DomainError('auth.invalid', msg('widget.badToken', { detail }));

/** A session is good for one channel and customer, and ends when the signing key changes. */
const sessionKey = ({ tenant, id, settings, credentials }: Widget): Uint8Array =>
  createHmac('sha256', credentials.signingKey)
    .update(`session/${tenant}/${id}/${settings.customer}`)
    .digest();

const verify = async (token: string, key: Uint8Array, now: number, maxS: number): Promise<WidgetClaims> => {
  const options = {
    algorithms: ['HS256'],
    requiredClaims: ['exp'],
    clockTolerance: toleranceS,
    currentDate: new Date(now),
  };
  const { payload } = await jwtVerify(token, key, options).catch((e: unknown) => {
    if (e instanceof errors.JWTExpired) throw new DomainError('auth.expired', msg('widget.expired'));
    throw e instanceof errors.JOSEError ? badToken(e.message) : e;
  });
  if ((payload.exp ?? 0) > now / 1_000 + maxS + toleranceS)
    throw badToken(`"exp" is more than ${maxS} seconds ahead`);
  const claims = widgetClaims.safeParse(payload);
  if (claims.success) return claims.data;
  throw badToken(
    claims.error.issues.map(({ path }) => `"${path.join('.')}" is missing or invalid`).join(', '),
  );
};

export const readToken = (widget: Widget, token: string, now: number): Promise<WidgetClaims> =>
  verify(token, Buffer.from(widget.credentials.signingKey), now, maxTokenS);

export const readSession = (widget: Widget, session: string, now: number): Promise<WidgetClaims> =>
  verify(session, sessionKey(widget), now, sessionS);

export const signSession = (widget: Widget, claims: WidgetClaims, now: number): Promise<string> =>
  new SignJWT(claims)
    .setProtectedHeader({ alg: 'HS256' })
    .setExpirationTime(Math.floor(now / 1_000) + sessionS)
    .sign(sessionKey(widget));
