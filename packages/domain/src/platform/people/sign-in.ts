/** Numbers of signing in; all in milliseconds. */
export const maxFailures = 5;
export const lockMs = 15 * 60_000;
/** Unless the vendor sets another timeout. */
export const idleMs = 15 * 60_000;
/** However busy, a session ends after this. */
export const sessionMs = 12 * 3_600_000;
export const invitationMs = 7 * 86_400_000;
export const resetLinkMs = 3_600_000;
/** "Forgot password" sends an account one email in each period of this length. */
export const recoveryMailMs = 10 * 60_000;

/** A code that is sent by email or WeCom, in place of an authenticator's. */
export const sentCode = { validMs: 5 * 60_000, resendMs: 60_000, maxPerHour: 5 } as const;
export const codeChannels = ['email', 'wecom'] as const;
export type CodeChannel = (typeof codeChannels)[number];
