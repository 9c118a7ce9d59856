import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { standingsAt } from '../rules/competence.ts';
import { type TrainingStore, trainingFacts } from './facts.ts';
import { findTraining } from './find.ts';

type Sources = TrainingStore & { identity: { vendors: Pick<Store['identity']['vendors'], 'get'> } };

/** What the certificate of a training record prints, and the `text` that its hash is of. */
export const loadCertificate = async (store: Sources, scope: Scope, id: string, now: number) => {
  const { record, person } = await findTraining(store, scope, id);
  const facts = await trainingFacts(store, scope, now, { person: person.id, item: record.course });
  const standing = standingsAt({ ...facts, records: [record] }, now, true).find(
    ({ item }) => item === record.course,
  );
  const trainer =
    record.trainer && (await store.registers.get(vendorOf(scope), 'people', record.trainer))?.name;
  const certificate = {
    record,
    name: person.name,
    title: standing?.title ?? record.course,
    trainer,
    vendor: (await store.identity.vendors.get(scope.tenant))?.name ?? scope.tenant,
    lapsed: standing?.reason === 'new' ? undefined : standing?.reason,
  };
  // Without what is added later, so that a printed certificate can still be checked.
  const text = canonicalText({ ...record, effect: undefined, confirmedAt: undefined, key: undefined });
  return { certificate, person, text };
};
