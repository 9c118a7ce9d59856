import { displayOfStaff } from '@perennial/domain/platform/flow/display/of-vendor';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from './every-item.ts';
import type { PlatformStore } from './open.ts';
import { withReferenceData } from './platform/reference/unit.ts';

export type DisplayOf = (tenant: string) => Promise<Display>;

/** Bounds the cost of starting a workflow; of a larger register this is a sample. */
const maxPeople = 2_000;

/** Returns a vendor's language and time zone for Temporal UI. */
export const vendorDisplays =
  ({ registers }: Pick<PlatformStore, 'registers'>): DisplayOf =>
  (tenant) =>
    withReferenceData(async () => {
      const scope = { tenant, actor: systemActor, requestId: 'vendor-display' };
      const people = await everyItem((page) => registers.list(scope, 'people', page), maxPeople);
      return displayOfStaff(
        people.filter(({ customer }) => customer === undefined),
        Date.now(),
      );
    });
