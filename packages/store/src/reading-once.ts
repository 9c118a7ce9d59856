import type { PlatformStore } from './ports.ts';

type ReferenceData = Pick<PlatformStore, 'registers' | 'contracts' | 'channels' | 'identity'>;

/** A scope's request id does not change what is read. */
const argumentsKey = (args: unknown[]): string =>
  JSON.stringify(args, (name, value) => (name === 'requestId' ? undefined : value));

/** Keeps each result, but no failure. */
const once = <Read extends (...args: never[]) => Promise<unknown>>(read: Read): Read => {
  const results = new Map<string, Promise<unknown>>();
  return ((...args) => {
    const key = argumentsKey(args);
    const result =
      results.get(key) ??
      read(...args).catch((error: unknown) => {
        results.delete(key);
        throw error;
      });
    results.set(key, result);
    return result;
  }) as Read;
};

/**
 * A view of the store for one short job that changes no reference data. It reads each register, contract, channel and
 * setting once, and so does not see a change after that. Callers share the results, and must not modify them.
 */
export const readingOnce = <Store extends ReferenceData>(store: Store): Store => {
  const { registers, contracts, channels, identity } = store;
  return {
    ...store,
    registers: {
      ...registers,
      get: once(registers.get),
      getMany: once(registers.getMany),
      list: once(registers.list),
      people: once(registers.people),
      ticketStaff: once(registers.ticketStaff),
    },
    contracts: { ...contracts, get: once(contracts.get) },
    channels: { ...channels, enabled: once(channels.enabled) },
    identity: { ...identity, vendors: { ...identity.vendors, settings: once(identity.vendors.settings) } },
  };
};
