/** A webhook's secrets as they are stored: wrapped by the master key, bound to tenant and id. */
import { randomBytes } from 'node:crypto';
import type { Rows } from '../../core/rows.ts';
import { masterKeyNeeded } from '../secret/key-ring.ts';
import type { Wrapper } from '../secret/wrap.ts';
import type { SealedSecret } from './row.ts';

type Place = Pick<Rows['registers'], 'tenant' | 'id'>;

/** So many replaced secrets sign at the same time; the header of a message has to stay short. */
const maxEarlier = 3;

/** Standard Webhooks: `whsec_` and 256 bits in base64. */
export const newSecret = (): string => `whsec_${randomBytes(32).toString('base64')}`;

/** A row as the register keeps it: a webhook's secret is stored apart. */
export const withoutSecret = (row: object): object =>
  Object.fromEntries(Object.entries(row).filter(([key]) => key !== 'secret'));

export const secretSealer = (wrapper: Wrapper | undefined) => {
  const binding = ({ tenant, id }: Place) => ({ purpose: 'webhook-secret' as const, tenant, id });
  const wrap = (place: Place, secret: string): string =>
    masterKeyNeeded(wrapper).wrap(binding(place), Buffer.from(secret));
  const unwrap = (place: Place, wrapped: string): string =>
    Buffer.from(masterKeyNeeded(wrapper).unwrap(binding(place), wrapped)).toString();
  return {
    first: (place: Place, secret: string): SealedSecret => ({
      rev: 1,
      wrapped: wrap(place, secret),
      earlier: [],
    }),
    next: (place: Place, old: SealedSecret, secret: string, at: number, overlapMs: number): SealedSecret => ({
      rev: old.rev + 1,
      wrapped: wrap(place, secret),
      earlier: [{ wrapped: old.wrapped, until: at + overlapMs }, ...old.earlier]
        .filter(({ until }) => until > at)
        .slice(0, maxEarlier),
    }),
    current: (place: Place, { wrapped }: SealedSecret): string => unwrap(place, wrapped),
    /** The one of now first. */
    valid: (place: Place, { wrapped, earlier }: SealedSecret, at: number): [string, ...string[]] => [
      unwrap(place, wrapped),
      ...earlier.filter(({ until }) => until > at).map((one) => unwrap(place, one.wrapped)),
    ],
  };
};

export type SecretSealer = ReturnType<typeof secretSealer>;
