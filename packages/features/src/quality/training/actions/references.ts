/** Checks what documents, courses, releases and regulations refer to. */
import { type Affects, type Audience, allCustomers } from '@perennial/domain/delivery/distribution/rules';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { type FieldFault, invalid } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

type Ids = string[] | undefined;

export type References = {
  owner?: string | undefined;
  trainer?: string | undefined;
  audience?: Audience | undefined;
  documents?: Ids;
  causes?: Ids;
  affects?: Affects | undefined;
};

/** @throws DomainError `request.invalid` with every unknown id. */
export const requireKnown = async (store: Store, scope: Scope, given: References): Promise<void> => {
  const vendor = vendorOf(scope);
  const { audience, affects } = given;
  const errors: FieldFault[] = [];
  const check = async (
    path: string,
    ids: Ids,
    find: (id: string) => unknown,
    say: (id: string) => Message,
  ) => {
    for (const [i, id] of (ids ?? []).entries())
      if (!(await find(id))) errors.push({ path: path.replace('#', `${i}`), code: 'unknown', ...say(id) });
  };
  const person = (id: string) => store.registers.get(vendor, 'people', id);
  const document = (no: string) => store.documents.get(vendor, no);
  const missing = (id: string) => msg('record.notFound', { id });
  const isStaff = async (id: string) => {
    const found = await person(id);
    return found && (found.customer ?? found.deactivatedAt) === undefined;
  };
  const cause = async (text: string) => {
    const [type, id = ''] = text.split(/\/(.*)/);
    if (type === 'regulation') return store.regulations.get(vendor, id);
    if (type === 'change') return store.changes.get(vendor, id);
    return type === 'release' && (await store.releases.list(vendor)).some((one) => releaseId(one) === id);
  };
  for (const field of ['owner', 'trainer'] as const) {
    const id = given[field];
    if (id) await check(`/${field}`, [id], isStaff, (person) => msg('training.notStaff', { person }));
  }
  await check('/audience/people/#', audience?.people, person, (person) => msg('person.notFound', { person }));
  await check(
    '/audience/customers/#',
    audience?.customers,
    (id) => id === allCustomers || store.registers.get(vendor, 'customers', id),
    (customer) => msg('customer.notFound', { customer }),
  );
  await check('/documents/#', given.documents, document, missing);
  await check('/causes/#', given.causes, cause, (cause) => msg('document.unknownCause', { cause }));
  await check('/affects/documents/#', affects?.documents, document, missing);
  await check('/affects/courses/#', affects?.courses, (id) => store.courses.get(vendor, id), missing);
  if (errors.length > 0) throw invalid(errors);
};
