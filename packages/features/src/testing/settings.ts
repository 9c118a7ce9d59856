import type { SettingsChange } from '@perennial/domain/platform/vendor/schema';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../store.ts';

/** For a test of a value that is not a new vendor's default. */
export const chooseSettings = (store: Store, settings: Omit<SettingsChange, 'reason'>, tenant = 'north') =>
  store.identity.vendors.changeSettings(vendorOf({ tenant, requestId: 'test' }), {
    ...settings,
    reason: 'test',
  });
