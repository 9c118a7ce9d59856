/** The gates of the standard record types that declare a signature. The signer sees every field. */
import type { recordSubjects } from '@perennial/domain/generated/features';
import { labelOf, textOf } from '@perennial/domain/record/define';
import type { RecordCollection } from '@perennial/domain/record/layout';
import { type SignedType, subjectOf } from '@perennial/domain/record/signature';
import { vendorOf } from '@perennial/domain/scope/rules';
import { fact, superseded } from '@perennial/feature-kit/gate/facts';
import { signedHash } from '@perennial/feature-kit/record/signature';
import { msg } from '@perennial/messages/message';
import type { Describe, Gate } from '../gate.ts';
import { signedTypes } from '../record-types.ts';
import { standardRepository } from '../store.ts';

export const describeRecord =
  (collection: RecordCollection, type: SignedType): Describe =>
  async (store, scope, approval) => {
    const record = await standardRepository(store, collection).get(scope, approval.subject.id);
    if (!record) return undefined;
    if (signedHash(type, record) !== approval.record.hash) return superseded;
    const names = new Map<string, string | undefined>();
    for (const [field, { kind }] of Object.entries(type.fields)) {
      if (kind !== 'person' && kind !== 'customer') continue;
      const register = kind === 'person' ? 'people' : 'customers';
      const entry = await store.registers.get(vendorOf(scope), register, textOf(type, record, field, 'en'));
      names.set(field, entry?.name);
    }
    return (_, locale) =>
      Object.keys(type.fields).flatMap((field) =>
        fact(
          labelOf(type, locale, `field.${field}`),
          names.get(field) ?? textOf(type, record, field, locale),
        ),
      );
  };

export const gates = Object.fromEntries(
  signedTypes.map(([collection, type]): [string, Gate] => [
    subjectOf(type),
    {
      reserved: msg('record.ownGate'),
      facts: { permission: type.permissions.read, describe: describeRecord(collection, type) },
    },
  ]),
) as Record<keyof typeof recordSubjects, Gate>;
