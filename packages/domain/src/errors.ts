/**
 * The closed list of error codes and the one table that turns them into HTTP statuses.
 * Workflows import only the types of this file; the class is thrown outside the sandbox.
 */
import { type Message, messageOf, msg } from '@perennial/messages/message';
import { errorStatuses } from './generated/features.ts';

export const httpStatus = {
  'request.invalid': 422,
  'request.malformed': 400,
  'request.tooLarge': 413,
  'request.unsupportedMedia': 415,
  'auth.missing': 401,
  'auth.invalid': 401,
  'auth.expired': 401,
  'auth.forbidden': 403,
  'auth.locked': 429,
  'identity.conflict': 409,
  /** An identity provider that does not answer, or not as one. */
  'identity.unavailable': 503,
  'erasure.conflict': 409,
  'retention.onHold': 409,
  /** `errors` names each thing somebody else has to take over first. */
  'erasure.handOver': 409,
  'notFound': 404,
  'idempotency.conflict': 409,
  'register.conflict': 409,
  /** `errors[0].code` says which rule, as in `change/rules.ts`. */
  'change.refused': 409,
  'ticket.illegalTransition': 409,
  'ticket.missing': 409,
  'ticket.archived': 409,
  /** Somebody else has written since the command's `seenSeq`. */
  'ticket.writtenMeanwhile': 409,
  'ticket.planChanged': 409,
  'approval.needed': 409,
  /** `errors[0].code` says which rule, as in `approval/rules.ts`. */
  'approval.refused': 409,
  'approval.open': 409,
  /** `errors[0].code` says why, as in `migration/run/refusals/rules.ts`. */
  'migration.refused': 409,
  /** As `migration.refused`, by `upgrade/run/refusals/rules.ts` and `upgrade/site/refusals/rules.ts`. */
  'upgrade.refused': 409,
  /** A customer's database that cannot be reached with what its secret names. */
  'database.unavailable': 503,
  'signature.stepUp': 403,
  'entitlement.exhausted': 409,
  'credit.illegalTransition': 409,
  'record.illegalTransition': 409,
  'revision.illegalStep': 409,
  'revision.ownWork': 409,
  'revision.conflict': 409,
  'article.personalDetails': 409,
  /** Of a period that has not ended. */
  'report.early': 409,
  /** Whoever worked on a ticket does not review it. */
  'oversight.involved': 409,
  'delivery.notParked': 409,
  /** The message no longer waits in the triage inbox. */
  'inbound.handled': 409,
  /** The contract or the ticket does not take the message, which stays in the triage inbox. */
  'inbound.refused': 409,
  'security.reviewed': 409,
  'audit.nothingLost': 409,
  'limit.rate': 429,
  'store.unavailable': 503,
  'flow.unavailable': 503,
  'flow.notStarted': 503,
  /** The stored bytes are missing, or do not match their hash. */
  'attachment.damaged': 500,
  'internal': 500,
  ...errorStatuses,
} as const;

export type ErrorCode = keyof typeof httpStatus;

/** One invalid field: a JSON pointer into the request, a stable code, a message and, in a file, its line from 1. */
export type FieldFault = Message & { path: string; code: string; line?: number };

export type ErrorDetails = {
  errors?: FieldFault[];
  /** Commands that would be legal now. */
  allowed?: string[];
  /** What the record still lacks before the command becomes legal. */
  missing?: string[];
  /** What the action would do now. */
  plan?: object;
  /** Seconds after which repeating makes sense. */
  retryAfterS?: number;
};

/** A failure the caller can act on; anything else reaching an edge is `internal` and never leaks. */
export class DomainError extends Error {
  readonly code: ErrorCode;
  readonly details: ErrorDetails;
  /** The message by code. `message` is its English text. */
  readonly text: Message;

  /** `cause`: for a log, never for the caller. */
  constructor(code: ErrorCode, text: Message, details: ErrorDetails = {}, options?: ErrorOptions) {
    super(text.message, options);
    this.text = messageOf(text);
    this.name = 'DomainError';
    this.code = code;
    this.details = details;
  }
}

export const notFound = (message: Message): DomainError => new DomainError('notFound', message);

/** A request with one invalid field. */
export const invalidField = (path: string, code: string, message: Message): DomainError =>
  new DomainError('request.invalid', message, { errors: [{ path, code, ...messageOf(message) }] });

/** A request with invalid fields. The summary names the first ten. */
export const invalid = (errors: FieldFault[]): DomainError => {
  const faults = errors
    .slice(0, 10)
    .map((fault) => msg('request.faultAt', { path: fault.path || '/', cause: messageOf(fault) }));
  return new DomainError('request.invalid', msg('request.faults', { faults }), { errors });
};

/** A command that a rule refuses. `errors[0].code` names the rule. */
export const refusedBy = (
  code: ErrorCode,
  rule: string,
  message: Message,
  details: ErrorDetails = {},
): DomainError =>
  new DomainError(code, message, { errors: [{ path: '', code: rule, ...messageOf(message) }], ...details });

export const isErrorCode = (code: string): code is ErrorCode => Object.hasOwn(httpStatus, code);

/** A refused command has changed nothing. After any other failure, such as a timeout, it may have been applied. */
export const isRefusal = (e: unknown): boolean => e instanceof DomainError && httpStatus[e.code] < 500;
