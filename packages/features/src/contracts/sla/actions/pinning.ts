import { checkContract } from '@perennial/domain/contracts/contract/check';
import type { VersionOf } from '@perennial/domain/contracts/contract/pin';
import { pinCalendars } from '@perennial/domain/contracts/contract/pin';
import { invalid } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

/** A version of a calendar that is about to be stored. */
export type Coming = { id: string; version: number };

/** A file as it was written, and with its calendars pinned. @throws DomainError `request.invalid` */
export const pinnedContract = (file: unknown, versionOf: VersionOf) => {
  const checked = checkContract(file);
  if ('errors' in checked) throw invalid(checked.errors);
  const pinned = pinCalendars(checked.contract, versionOf);
  if ('errors' in pinned) throw invalid(pinned.errors);
  return { draft: checked.contract, contract: pinned.contract };
};

/** Resolves a contract's calendar reference to the version that it names, or else the newest. */
export const calendarVersions = async (
  { calendars }: Pick<Store, 'calendars'>,
  scope: Scope,
  coming?: Coming,
): Promise<VersionOf> => {
  const newest = new Map((await calendars.list(scope)).map(({ id, version }) => [id, version]));
  if (coming) newest.set(coming.id, coming.version);
  return (id, named) => {
    const last = newest.get(id);
    if (named === undefined || last === undefined) return last;
    // Versions have no gaps.
    return named <= last ? named : undefined;
  };
};
