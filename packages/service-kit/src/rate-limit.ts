/**
 * Rate limits, counted in each process's memory. N processes allow N times the rate, and a restart resets the counts.
 */
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Context, MiddlewareHandler } from 'hono';
import { RateLimiterMemory, RateLimiterRes } from 'rate-limiter-flexible';
import type { AppEnv } from './app-env.ts';
import { clientAddressOf, subscriberOf } from './client-address.ts';
import { localeOf } from './language.ts';
import { problemResponse } from './problem.ts';

/** So many requests in so many seconds. */
export type Rate = { points: number; seconds: number };

/** Far above normal use. It stops runaway loops. */
const callerRate: Rate = { points: 30_000, seconds: 60 };
const addressRate: Rate = { points: 300, seconds: 60 };

type Budget = { over: boolean; left: number; resetS: number };
type Limiter = { rate: Rate; name: string; take: (key: string) => Promise<Budget> };

const limiterOf = (name: string, rate: Rate): Limiter => {
  const memory = new RateLimiterMemory({ keyPrefix: name, points: rate.points, duration: rate.seconds });
  const budget = (over: boolean, { remainingPoints, msBeforeNext }: RateLimiterRes): Budget => ({
    over,
    left: Math.max(0, remainingPoints),
    resetS: Math.max(1, Math.ceil(msBeforeNext / 1_000)),
  });
  return {
    name,
    rate,
    take: (key) =>
      memory.consume(key).then(
        (taken) => budget(false, taken),
        (refused: unknown) => {
          if (refused instanceof RateLimiterRes) return budget(true, refused);
          throw refused;
        },
      ),
  };
};

/** Fields of the IETF draft "RateLimit header fields for HTTP". */
const setRateHeaders = (headers: Headers, { name, rate }: Limiter, { left, resetS }: Budget): void => {
  headers.set('RateLimit-Policy', `"${name}";q=${rate.points};w=${rate.seconds}`);
  headers.set('RateLimit', `"${name}";r=${left};t=${resetS}`);
};

/** For a key that only the handler knows. The check throws DomainError `limit.rate`. */
export const rateCheck = (name: string, rate: Rate): ((key: string) => Promise<void>) => {
  const limiter = limiterOf(name, rate);
  return async (key) => {
    const { over, resetS: wait } = await limiter.take(key);
    if (over)
      throw new DomainError('limit.rate', msg('request.rateLimited', { ...rate, wait }), {
        retryAfterS: wait,
      });
  };
};

const refusal = (limiter: Limiter, budget: Budget, c: Context<AppEnv>): Response => {
  const { points, seconds } = limiter.rate;
  const error = new DomainError(
    // Alertmanager never retries a 4xx, so a 429 would lose the alert.
    c.req.path.startsWith('/v1/hooks/') ? 'flow.unavailable' : 'limit.rate',
    msg('request.rateLimited', { points, seconds, wait: budget.resetS }),
    { retryAfterS: budget.resetS },
  );
  const response = problemResponse(error, c.get('requestId'), localeOf(c));
  setRateHeaders(response.headers, limiter, budget);
  return response;
};

/** Requests without a connection, as in tests, share one budget. */
const addressOf = (c: Context): string => subscriberOf(clientAddressOf(c) ?? 'unknown');

const gate =
  (limiter: Limiter, keyOf: (c: Context<AppEnv>) => string): MiddlewareHandler<AppEnv> =>
  async (c, next) => {
    const budget = await limiter.take(keyOf(c));
    if (budget.over) return refusal(limiter, budget, c);
    await next();
    setRateHeaders(c.res.headers, limiter, budget);
  };

/** For authenticated routes, after the scope is set. A person with several keys has one budget. */
export const limitCallers = (rate: Rate = callerRate): MiddlewareHandler<AppEnv> =>
  gate(limiterOf('caller', rate), (c) => `${c.var.scope.tenant}/${c.var.scope.actor.id}`);

/** For sign-in routes, where the caller is not known yet. */
export const limitAddresses = (rate: Rate = addressRate): MiddlewareHandler<AppEnv> =>
  gate(limiterOf('address', rate), addressOf);

/** For mailed links, whose `:token` identifies the caller. */
export const limitTokens = (rate: Rate): MiddlewareHandler<AppEnv> =>
  gate(limiterOf('token', rate), (c) => c.req.param('token')?.slice(0, 100) ?? '');

/** Limits the 401s of an address. Valid credentials from that address are still accepted. */
export const limitRefused = (rate: Rate = addressRate): MiddlewareHandler<AppEnv> => {
  const limiter = limiterOf('refused', rate);
  return async (c, next) => {
    await next();
    if (c.res.status !== 401) return;
    const budget = await limiter.take(addressOf(c));
    if (!budget.over) return;
    const answer = refusal(limiter, budget, c);
    // Cleared first, or Hono would merge its headers into the new response.
    c.res = undefined;
    c.res = answer;
  };
};
