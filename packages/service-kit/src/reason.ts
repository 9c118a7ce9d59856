/**
 * Reads the audit reason of a request whose body is a file or empty. A JSON body carries its own, as `reasonText` or
 * `reasonIfChanged`.
 */

import type { FieldFault } from '@perennial/domain/errors';
import { noReason } from '@perennial/domain/platform/reason/optional';
import { maxReason } from '@perennial/domain/platform/reason/schema';
import { reasonWanted, requireReason } from '@perennial/domain/platform/reason/wanted';
import { type Message, msg } from '@perennial/messages/message';
import type { Context } from 'hono';
import { z } from 'zod';
import { invalid } from './problem.ts';

export const reasonHeader = 'X-Reason';

/** Spread this into a route's strict query schema. `readReason` reads the value. */
export const reasonQuery = { reason: z.string().optional().describe(`In place of ${reasonHeader}`) };

const fault = (code: string, message: Message): FieldFault => ({ path: '/reason', code, ...message });

/** Headers are ASCII, so the reason is percent-encoded. */
const decoded = (header: string): string => {
  const refuse = () => invalid([fault('encoding', msg('reason.encoding', { header: reasonHeader }))]);
  if (!/^[\x20-\x7e]*$/.test(header)) throw refuse();
  try {
    return decodeURIComponent(header);
  } catch {
    throw refuse();
  }
};

/**
 * Returns undefined if there is none.
 * @throws DomainError `request.invalid` at `/reason`
 */
export const readReason = (c: Context): string | undefined => {
  const header = c.req.header(reasonHeader);
  const given = [...(header === undefined ? [] : [decoded(header)]), ...(c.req.queries('reason') ?? [])];
  if (given.length > 1) throw invalid([fault('repeated', msg('reason.repeated', { header: reasonHeader }))]);
  const reason = given[0]?.trim();
  if (!reason && c.get('isReasonOptional')) return noReason;
  if (reason === '') throw reasonWanted(msg('reason.blank'));
  if (reason !== undefined && reason.length > maxReason)
    throw invalid([fault('too_big', msg('input.maxLength', { max: maxReason }))]);
  if (reason !== undefined && !reason.isWellFormed())
    throw invalid([fault('text', msg('input.loneSurrogate'))]);
  return reason;
};

/**
 * For operations that always need a reason.
 * @throws DomainError `request.invalid` at `/reason`
 */
export const needReason = (c: Context, why: Message): string => requireReason(readReason(c), why);
