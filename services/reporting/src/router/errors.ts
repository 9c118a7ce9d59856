import { DomainError, type ErrorCode, type FieldFault, httpStatus } from '@perennial/domain/errors';
import { messageOfIssue, pointer } from '@perennial/domain/input/faults';
import { msg } from '@perennial/messages/message';
import { TRPCError } from '@trpc/server';
import { ZodError } from 'zod';

type Status = (typeof httpStatus)[ErrorCode];

const trpcCode = {
  400: 'BAD_REQUEST',
  401: 'UNAUTHORIZED',
  403: 'FORBIDDEN',
  404: 'NOT_FOUND',
  409: 'CONFLICT',
  413: 'PAYLOAD_TOO_LARGE',
  415: 'UNSUPPORTED_MEDIA_TYPE',
  422: 'UNPROCESSABLE_CONTENT',
  429: 'TOO_MANY_REQUESTS',
  500: 'INTERNAL_SERVER_ERROR',
  503: 'SERVICE_UNAVAILABLE',
} as const satisfies Record<Status, TRPCError['code']>;

const faults = (error: ZodError): FieldFault[] =>
  error.issues.map((issue) => ({
    path: pointer(issue.path) || '/',
    code: issue.code,
    ...messageOfIssue(issue),
  }));

/** Gives a `DomainError` its own status. Input that fails its schema becomes a 422 that names the fields. */
export const toTrpcError = (error: TRPCError): TRPCError => {
  const { cause } = error;
  if (cause instanceof DomainError)
    return new TRPCError({ code: trpcCode[httpStatus[cause.code]], message: cause.message, cause });
  if (error.code === 'BAD_REQUEST' && cause instanceof ZodError) {
    const invalid = new DomainError('request.invalid', msg('request.invalidInput'), {
      errors: faults(cause),
    });
    return new TRPCError({ code: 'UNPROCESSABLE_CONTENT', message: invalid.message, cause: invalid });
  }
  return error;
};
