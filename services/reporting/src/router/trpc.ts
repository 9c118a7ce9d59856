import { DomainError } from '@perennial/domain/errors';
import { may, refusalOf } from '@perennial/domain/platform/access/policy';
import type { Procedure } from '@perennial/domain/platform/access/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import type { Surface } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import type { Admission } from '@perennial/service-kit/may-guard';
import { toProblem } from '@perennial/service-kit/problem';
import { initTRPC, TRPCError } from '@trpc/server';
import { toTrpcError } from './errors.ts';

export type ReportingContext = {
  scope: Scope;
  locale: Locale;
  surface?: Surface;
  store: Store;
  now: () => number;
  /** Fires when the process is about to stop: open subscriptions end. */
  stopping: AbortSignal;
  onOutage: (error: DomainError) => void;
  admit: Admission;
};

/** What a procedure says of itself. */
export type ProcedureMeta = { permission: Procedure };

const t = initTRPC
  .context<ReportingContext>()
  .meta<ProcedureMeta>()
  .create({
    sse: { ping: { enabled: true, intervalMs: 15_000 }, client: { reconnectAfterInactivityMs: 40_000 } },
    errorFormatter: ({ shape, error, ctx }) => {
      const known = error.cause instanceof DomainError ? error.cause : undefined;
      const leaks = known === undefined && error.code === 'INTERNAL_SERVER_ERROR';
      const requestId = ctx?.scope.requestId;
      // The text of an unexpected error goes to the log, never to the caller.
      const shown = leaks
        ? new DomainError('internal', msg('request.internal', { requestId: requestId ?? '-' }))
        : known;
      const problem = shown && toProblem(shown, requestId ?? '', ctx?.locale, ctx?.surface);
      return {
        ...shape,
        message: problem?.detail ?? shape.message,
        data: {
          code: shape.data.code,
          httpStatus: shape.data.httpStatus,
          path: shape.data.path ?? null,
          problem: shown?.code ?? null,
          requestId: requestId ?? null,
          ...known?.details,
          ...(problem && {
            title: problem.title,
            messageCode: problem.messageCode,
            messageParams: problem.messageParams,
            errors: problem.errors,
          }),
        },
      };
    },
  });

export const router = t.router;

const withKnownErrors = t.middleware(async ({ next }) => {
  const result = await next();
  if (result.ok) return result;
  throw toTrpcError(result.error);
});

/** A procedure for those the policy lets in, declared in its meta; every procedure of this service is made by this one. */
export const procedureFor = (name: Procedure) =>
  t.procedure
    .meta({ permission: name })
    .use(withKnownErrors)
    .use(async ({ ctx, next, path }) => {
      if (may(ctx.scope, name)) {
        const scope = await ctx.admit(ctx.scope, { action: name, route: `TRPC ${path}` });
        return next({ ctx: { scope } });
      }
      const cause = new DomainError('auth.forbidden', refusalOf(ctx.scope, name));
      throw new TRPCError({ code: 'FORBIDDEN', message: cause.message, cause });
    });
