/** Translates connection failures into `store.unavailable`. */
import { DomainError } from '@perennial/domain/errors';
import { type Message, msg } from '@perennial/messages/message';

/** The driver's network and server selection errors. */
const outageNames =
  /^Mongo(ose)?\w*(ServerSelection|Network|NotConnected|Pool|Topology|Timeout|Expired)\w*Error$/;
/** Transient server errors: unreachable, shutting down, not primary, interrupted, or no majority in time. */
const outageCodes = new Set([
  6, 7, 64, 89, 91, 134, 189, 262, 9001, 10107, 11600, 11601, 11602, 13435, 13436,
]);
const outageLabels = [
  'TransientTransactionError',
  'UnknownTransactionCommitResult',
  'RetryableWriteError',
  'NetworkError',
  'ResetPool',
];

export const hasLabel = (e: unknown, label: string): boolean =>
  e instanceof Error &&
  'hasErrorLabel' in e &&
  typeof e.hasErrorLabel === 'function' &&
  e.hasErrorLabel(label) === true;

/** The store became unreachable during a commit, so the transaction may or may not be stored. */
export class CommitUnknown extends Error {
  constructor(cause: unknown) {
    super('the result of a commit is unknown', { cause });
  }
}

/** Also looks inside wrappers: a MongoBulkWriteError keeps the network error that caused it in `errorResponse`. */
export const isOutage = (e: unknown): boolean =>
  e instanceof Error &&
  (outageNames.test(e.name) ||
    ('code' in e && typeof e.code === 'number' && outageCodes.has(e.code)) ||
    outageLabels.some((label) => hasLabel(e, label)) ||
    [e.cause, 'errorResponse' in e && e.errorResponse].some((inner) => inner !== e && isOutage(inner)));

const outageError = (message: Message): DomainError =>
  new DomainError('store.unavailable', message, { retryAfterS: 5 });

/** Does not claim that nothing changed: a lost connection can also hide the success of a single write. */
export const unavailable = (): DomainError => outageError(msg('service.storeUnavailable'));

const translate = (e: unknown): unknown => {
  if (e instanceof CommitUnknown) return outageError(msg('service.commitUnknown'));
  return isOutage(e) ? unavailable() : e;
};

const isSession = (value: unknown): boolean => value instanceof Object && 'inTransaction' in value;

/** Wraps a repository so that its methods throw `store.unavailable` during an outage. */
export const guarded = <T extends object>(repository: T): T =>
  new Proxy(repository, {
    get(target, key, receiver) {
      const member: unknown = Reflect.get(target, key, receiver);
      if (typeof member !== 'function') return member;
      return async (...args: unknown[]) => {
        try {
          return await Reflect.apply(member, target, args);
        } catch (e) {
          // The caller's transaction retries a conflict, and must see it to do so.
          throw args.some(isSession) && hasLabel(e, 'TransientTransactionError') ? e : translate(e);
        }
      };
    },
  });
