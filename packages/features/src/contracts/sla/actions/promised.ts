/** A ticket keeps the targets of its opening. Only a back-dated correction, or a new version of a calendar, changes them. */
import { isSameTerm } from '@perennial/domain/contracts/contract/merge';
import { pinCalendars } from '@perennial/domain/contracts/contract/pin';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { draftOf, historyOf, inForceAt } from '@perennial/store/contracts/contract/history';
import type { Proposed } from '@perennial/store/contracts/contract/port';
import type { OpenTicket } from '@perennial/store/platform/run/port';
import type { Store } from '../../../store.ts';
import { type Coming, calendarVersions } from './pinning.ts';

/** `isRepinned`: an earlier version's targets, counted by today's calendars. */
export type Promised = { contract: Contract; isRepinned: boolean };

type Outlook = { now: number; proposed?: readonly Proposed[] | undefined; coming?: Coming | undefined };

const targetsIn = ({ levels, phases }: ContractDraft): unknown => ({ levels, phases });

/** Returns the lookup for the open tickets of one contract. */
export const promisesOf = async (
  store: Pick<Store, 'contracts' | 'calendars'>,
  scope: Scope,
  id: string,
  { now, proposed = [], coming }: Outlook,
): Promise<(ticket: Pick<OpenTicket, 'contract' | 'openedAt'>) => Promise<Promised | undefined>> => {
  const own = proposed.filter(({ contract }) => contract.id === id);
  const history = await historyOf(store.contracts, scope, id, own);
  const current = inForceAt(history, now);
  const writtenAs = async (contract: Contract): Promise<ContractDraft> =>
    own.find((one) => one.contract.version === contract.version)?.draft ??
    draftOf(store.contracts, scope, contract);

  const promisedBy = async (version: number): Promise<Promised | undefined> => {
    const contract =
      history.find((one) => one.contract.version === version)?.contract ??
      (await store.contracts.get(scope, id, version));
    if (!contract || !current) return undefined;
    const draft = await writtenAs(contract);
    if (current.version >= version && isSameTerm(targetsIn(draft), targetsIn(await writtenAs(current))))
      return { contract: current, isRepinned: false };
    const pinned = pinCalendars(draft, await calendarVersions(store, scope, coming));
    const repinned = 'errors' in pinned ? contract : { ...pinned.contract, version };
    return { contract: repinned, isRepinned: !isSameTerm(targetsIn(repinned), targetsIn(contract)) };
  };

  const known = new Map<number, Promise<Promised | undefined>>();
  return ({ contract, openedAt }) => {
    const version = Math.max(contract.version, inForceAt(history, openedAt)?.version ?? 0);
    const promised = known.get(version) ?? promisedBy(version);
    known.set(version, promised);
    return promised;
  };
};
