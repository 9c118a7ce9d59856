/** Decides whether a mail that was not sent is retried, and whether all sending pauses. */
import { DeliveryFailed } from '../port.ts';

/** Our login or connection is wrong, not the mail, so the mail waits until an operator corrects it. */
const loginReplies = new Set([530, 534, 535, 538]);

/** Nodemailer's codes for a reply to this mail. Any other failure is one of the connection. */
const mailErrors = new Set(['EENVELOPE', 'EMESSAGE']);

const rateLimitPauseMs = 60_000;

/** Providers report their sending limits with permanent reply codes too, so only the text identifies them. */
const rateLimits = [
  /frequen|throttl|\brate\b|ratelimit|flow ?control|too (fast|quickly|often)|slow down|频率|频繁|限流/i,
  /too (many|much) (\w+ )?(connection|session|message|e?-?mail|request|login)/i,
  /(send(ing|er)?|submission|relay|daily|hourly|connections?)[ _]?(quota|limit)|per (second|minute|hour|day)/i,
  // RFC 3463's "mail system congestion", and NetEase's codes.
  /^\d+[ -][45]\.4\.5\b|\b(HL:(ICC|IFQ|ITC)|MI:(SFQ|STC)|RP:(QRC|TRC))\b/,
];

/** A limit on what one recipient receives must not pause the mail to all others. */
const recipientLimit = /^\d+[ -][45]\.2\.(1|12[12])\b|\breceiv(e|ing)\b/i;

const temporary = /\b(re)?try (again )?(later|in|after)\b|temporar|稍后/i;

export const smtpFailure = (cause: unknown): DeliveryFailed => {
  const reason = cause instanceof Error ? cause.message : String(cause);
  const { code, command, response = '', responseCode: reply }: Record<string, unknown> = Object(cause);
  // Addresses and links may contain any word.
  const text = String(response)
    .split(/\s+/)
    .filter((word) => !/@|:\/\//.test(word))
    .join(' ');
  const isLimit = rateLimits.some((pattern) => pattern.test(text));
  if (isLimit && !recipientLimit.test(text))
    return new DeliveryFailed(reason, {
      retryable: true,
      destination: 'busy',
      retryAfterMs: rateLimitPauseMs,
      cause,
    });
  const isTransient = typeof reply === 'number' && reply < 500;
  if (!mailErrors.has(String(code)) || reply === 421 || (isTransient && command === 'MAIL FROM'))
    return new DeliveryFailed(reason, { retryable: true, destination: 'busy', cause });
  const retryable = isTransient || isLimit || loginReplies.has(Number(reply)) || temporary.test(text);
  // The server's own words, without the library's English around them.
  return new DeliveryFailed(String(response) || reason, { retryable, cause });
};
