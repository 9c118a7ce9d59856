import { errorText } from '@perennial/messages/coded-error';
import { msg, type Text } from '@perennial/messages/message';

/** The check could not be carried out, so it says nothing about the site: neither a pass nor a fail. */
export class CheckInconclusive extends Error {
  constructor(why: string, cause?: unknown) {
    super(why, { cause });
    this.name = 'CheckInconclusive';
  }
}

/** The rollback step did not succeed; the site may be half rolled back. */
export class RollbackFailed extends Error {
  constructor(why: string, cause?: unknown) {
    super(why, { cause });
    this.name = 'RollbackFailed';
  }
}

/** By code, because a server words its errors in its own language. */
const loginErrors = {
  credentials: ['28P01', 'ER_ACCESS_DENIED_ERROR', 'ER_ACCESS_DENIED_NO_PASSWORD_ERROR'],
  database: ['3D000', 'ER_BAD_DB_ERROR', 'ER_DBACCESS_DENIED_ERROR'],
};

/** The innermost message: fetch hides the reason ("connect ECONNREFUSED") in its cause. */
export const causeOf = (error: unknown): Text => {
  if (error instanceof Error && error.cause !== undefined) return causeOf(error.cause);
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  if (loginErrors.credentials.includes(code)) return msg('probe.credentials');
  if (loginErrors.database.includes(code)) return msg('probe.unknownDatabase');
  // A refused connection to a name with several addresses comes as an AggregateError without a message.
  const first = error instanceof AggregateError ? error.errors[0] : undefined;
  return first === undefined ? errorText(error) : causeOf(first);
};

export const reasonOf = (error: unknown): string => causeOf(error).message;
