/** Contracts that name a person as a contact, or as the owner of obligations. */
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { msg } from '@perennial/messages/message';
import { historyOf } from '@perennial/store/contracts/contract/history';
import type { Duty, Holder } from './duty.ts';

type Contacts = Pick<Contract, 'counterparts' | 'obligations'>;

const personFields = ['person', 'owner', 'escalateTo'];

/** Undefined if the contract does not name `from`. */
const contactsWith = (
  { counterparts, obligations }: Contacts,
  from: string,
  to: string,
): Contacts | undefined => {
  const before = JSON.stringify({ counterparts, obligations });
  const after: Contacts = JSON.parse(before, (field, value) =>
    value === from && personFields.includes(field) ? to : value,
  );
  return JSON.stringify(after) === before ? undefined : after;
};

export const contractDuties = async ({ store, scope, person, now }: Holder): Promise<Duty[]> => {
  const duties: Duty[] = [];
  for (const { id, customer } of await store.contracts.list(scope)) {
    const history = await historyOf(store.contracts, scope, id);
    const coming = history.filter((_, i) => (history[i + 1]?.since ?? Infinity) > now);
    if (!coming.some(({ contract }) => contactsWith(contract, person, ''))) continue;
    const reassign: Duty['reassign'] = async ({ scope: by, to, reason }) => {
      // Of overlapping contracts the one that took effect last gets new work, and a handover must not change which.
      const overlaps = (await store.contracts.allInForce(scope, customer, now)).length > 1;
      for (const {
        since,
        contract: { version, ...contract },
      } of coming) {
        const contacts = contactsWith(contract, person, to);
        const draft = { ...((await store.contracts.draft(scope, id, version)) ?? contract), ...contacts };
        const effectiveFrom = overlaps ? since : Math.max(since, now);
        await store.contracts.put(by, { ...contract, ...contacts }, { draft, effectiveFrom, reason });
      }
    };
    duties.push({
      code: 'contract.names',
      subject: `contract/${id}`,
      ...msg('erasure.counterpart', { id, person }),
      reassign,
    });
  }
  return duties;
};
