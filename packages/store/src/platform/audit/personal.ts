/** Replaces possibly personal values in a change with commitments. */
import { randomBytes } from 'node:crypto';
import { commitmentOf } from '@perennial/domain/platform/audit/personal';
import type { Change, Commitment, JsonValue, PersonalValue } from '@perennial/domain/platform/audit/rules';

/** Ids, numbers of tickets, names of states and the like: short words without spaces. */
const plain = /^[A-Za-z0-9][A-Za-z0-9._:/-]{0,63}$/;
const namesPerson = new Set([
  'name',
  'email',
  'phone',
  'wecom',
  'address',
  'text',
  'title',
  'description',
  'reason',
  'levelReason',
  'note',
  'confirmedBy',
  // Not personal, but they may name another customer or its ticket, and a customer can export its own audit trail.
  'tags',
  'added',
  'removed',
  'links',
  'linked',
]);

/** Appends the value and salt to `kept`. Lone surrogates cannot be stored and become U+FFFD. */
export const commitTo = (text: string, kept: PersonalValue[]): Commitment => {
  const value = text.toWellFormed();
  const salt = randomBytes(16).toString('hex');
  const commit = commitmentOf(salt, value);
  kept.push({ commit, salt, value });
  return { commit };
};

/** A probe's header that carries a credential as typed, and not by a secret's name. */
const isCredential = (value: string, key: string, parent: string): boolean =>
  parent === 'headers' &&
  /auth|cookie|key|pass|secret|token/i.test(key) &&
  !/^(secret|env):|\$\{(secret|env):/.test(value);

const sealValue = (value: JsonValue, kept: PersonalValue[], key: string, parent: string): JsonValue => {
  if (typeof value === 'string') {
    if (isCredential(value, key, parent)) return '(hidden)';
    return plain.test(value) && !namesPerson.has(key) ? value : commitTo(value, kept);
  }
  if (Array.isArray(value)) return value.map((v) => sealValue(v, kept, key, parent));
  if (value !== null && typeof value === 'object')
    return Object.fromEntries(Object.entries(value).map(([k, v]) => [k, sealValue(v, kept, k, key)]));
  return value;
};

export const sealChange = (change: Change, kept: PersonalValue[]): Change => {
  const [key = '', parent = ''] = change.path.split('/').toReversed();
  return {
    path: change.path,
    old: sealValue(change.old, kept, key, parent),
    new: sealValue(change.new, kept, key, parent),
  };
};
