import type { Scope } from '@perennial/domain/scope/rules';
import type { z } from 'zod';
import { changedFields } from '../actions/notify.ts';
import type { Saved } from '../actions/save.ts';
import type { Requirement } from '../records.ts';
import type { requirementSchema, savedSchema } from './responses.ts';

/** A probe can hold credentials, and the vendor's reasons can name other customers, so customers see neither. */
export const requirementView = (
  scope: Scope,
  { id, product, spec, retired }: Requirement,
): z.output<typeof requirementSchema> =>
  scope.customer === undefined
    ? { id, product, ...spec, retired }
    : {
        id,
        product,
        ...spec,
        tests: spec.tests.map((test) => ({ ...test, probe: undefined, expect: undefined })),
        retired: retired && (spec.customer ? retired : { at: retired.at }),
      };

export const savedView = (product: string, { items, ...rest }: Saved): z.output<typeof savedSchema> => ({
  product,
  ...rest,
  ignored: [],
  items: items.map((item) => ({
    ...item.spec,
    id: item.id,
    tests: item.spec.tests.length,
    change: item.change,
    fields: changedFields(item),
  })),
});
