/** The checks that need the store. */

import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { holidayDataEnds } from '@perennial/store/contracts/holiday/data-end';
import { lastBackupAt } from '@perennial/store/platform/backup/last-backup';
import {
  type MasterKey,
  masterKeyId,
  parseMasterKey,
  ringOf,
} from '@perennial/store/platform/master-key/ring';
import { inspectMasterKey, inspectStore } from '@perennial/store/set-up/inspect';
import { StoreNotUsable } from '@perennial/store/set-up/not-usable';
import { type Finding, failed, failedWith, ok, warning } from './finding.ts';

const maxSkewMs = 5_000;

export const withStore = async <T>(
  options: { uri: string; masterKey?: MasterKey },
  work: (store: Store) => Promise<T>,
): Promise<T> => {
  const store = openStore(options);
  try {
    return await work(store);
  } finally {
    await store.close();
  }
};

export const checkStore = (uri: string): Promise<Finding> =>
  inspectStore(uri).then(
    (format) => ok(uri, `${format}`),
    failedWith(`MongoDB at ${uri} is not usable`, 'start it, or correct MONGODB_URI and its credentials'),
  );

/** `key` is in base64. */
export const checkMasterKey = async (uri: string, key: string | undefined): Promise<Finding> => {
  const masterKey = parseMasterKey(key);
  if (!masterKey)
    return failed(
      `PERENNIAL_MASTER_KEY ${key ? 'is not 32 bytes in base64' : 'is not set'}`,
      'set it to the key that the services use',
    );
  try {
    const isBound = await inspectMasterKey(uri, masterKey);
    return ok(
      isBound ? 'matches the store' : 'the store has no key yet, and adopts that of the first service',
      isBound ? ringOf(masterKey).keys.map(masterKeyId).join(', ') : undefined,
    );
  } catch (error) {
    if (error instanceof StoreNotUsable && error.kind === 'masterKey')
      return failed(error.message, error.remedy);
    throw error;
  }
};

export const checkIndexes = async (store: Store): Promise<Finding> => {
  const missing = await store.missingIndexes();
  if (missing.length === 0) return ok('all in place', `${missing.length}`);
  const more = missing.length > 5 ? ` and ${missing.length - 5} more` : '';
  return failed(`missing: ${missing.slice(0, 5).join(', ')}${more}`, 'run `perennial setup`');
};

/** The server read its clock between the request and the response, so only a time outside that span is skew. */
export const checkClock = async (store: Store, now: () => number): Promise<Finding> => {
  const sentAt = now();
  const server = await store.serverTime();
  const aheadMs = Math.max(0, sentAt - server) - Math.max(0, server - now());
  if (Math.abs(aheadMs) <= maxSkewMs)
    return ok(`within ${maxSkewMs / 1000} s of the MongoDB server`, `${Math.abs(aheadMs)} ms`);
  return failed(
    `this machine is ${Math.round(Math.abs(aheadMs) / 1000)} s ${aheadMs > 0 ? 'ahead of' : 'behind'} the MongoDB server`,
    'synchronise both machines with NTP (timedatectl set-ntp true); SLA clocks and TOTP codes depend on it',
  );
};

export const checkHolidays = async (store: Store, now: number): Promise<Finding> => {
  const ofVendor = async (tenant: string) =>
    (await holidayDataEnds(store, tenant, now)).map((end) => ({ ...end, tenant }));
  const ends = (await Promise.all((await store.calendars.tenants()).map(ofVendor))).flat();
  const [first] = ends.sort((a, b) => a.daysLeft - b.daysLeft);
  if (!first) return ok('no calendar uses holiday data');
  if (!first.expiring) return ok(`known until ${first.endsOn}`);
  const expiring = ends.filter((end) => end.expiring);
  return {
    status: first.daysLeft < 0 ? 'failed' : 'warning',
    detail: expiring
      .map((end) => `calendar ${end.calendar} of ${end.tenant} has no holidays after ${end.endsOn}`)
      .join('; '),
    remedy: `import the official notice: perennial calendar import holidays-${first.missingYear}.csv --calendar ${first.calendar} --reason "..."`,
  };
};

/** A daily backup may take some hours. */
const maxBackupAgeHours = 36;

/** Never fails, because the store may be backed up with other tools. */
export const checkBackup = async (uri: string, now: number): Promise<Finding> => {
  const at = await lastBackupAt(uri);
  const remedy = 'run `perennial backup` daily, and copy its file off this machine';
  if (at === undefined) return warning('no backup of this store is recorded', remedy);
  const hours = Math.max(0, Math.floor((now - at) / 3_600_000));
  const detail = `the last backup was taken ${hours} h ago, at ${new Date(at).toISOString()}`;
  return hours < maxBackupAgeHours ? ok(detail) : warning(detail, remedy);
};
