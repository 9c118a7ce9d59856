/** Checks a text against the names that the vendor's registers and the source ticket know. */
import { findPersonalDetails, type PersonalDetail } from '@perennial/domain/desk/article/personal-details';
import type { Article } from '@perennial/domain/desk/article/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

export const checkText = async (
  store: Store,
  scope: Scope,
  text: string,
  ticket: string | undefined,
): Promise<PersonalDetail[]> => {
  const [people, customers, sites, source] = await Promise.all([
    everyItem((page) => store.registers.list(scope, 'people', page)),
    everyItem((page) => store.registers.list(scope, 'customers', page)),
    everyItem((page) => store.registers.list(scope, 'sites', page)),
    ticket === undefined ? undefined : store.tickets.get(scope, ticket),
  ]);
  const { requester, workaround } = source?.record ?? {};
  const contacts = customers.flatMap(({ contacts }) => contacts);
  return findPersonalDetails(text, {
    name: [
      ...[...people, ...contacts].map(({ name }) => name),
      requester?.name ?? '',
      workaround?.confirmedBy ?? '',
    ],
    customer: [...customers, ...sites].map(({ name }) => name),
  });
};

/** Of the latest revision. */
export const findingsOf = (
  store: Store,
  scope: Scope,
  { latest: { content }, ticket }: Article,
): Promise<PersonalDetail[]> => checkText(store, scope, `${content.title}\n${content.body}`, ticket);
