import { type ReleaseRef, releaseId } from '@perennial/domain/delivery/release/rules';
import type { RequirementSpec, VendorResult } from '@perennial/domain/quality/requirement/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { matchTests } from '../junit/match.ts';
import type { TestReport } from '../records.ts';

type Reports = Pick<Store, 'testReports'>;

/** Oldest first. */
export const reportsOf = async (store: Reports, scope: Scope, release: ReleaseRef): Promise<TestReport[]> => {
  const { items } = await store.testReports.list(vendorOf(scope), { release: releaseId(release) });
  return items.toSorted((a, b) => a.position - b.position);
};

/** One result for each JUnit test and each file that has cases of it, oldest first. Each covers the files up to its own. */
export const vendorResults = async (
  store: Reports,
  scope: Scope,
  release: ReleaseRef,
  specs: RequirementSpec[],
): Promise<VendorResult[]> =>
  matchTests(specs, await reportsOf(store, scope, release))
    .flatMap(({ results }) => results)
    .sort((a, b) => a.uploadedAt - b.uploadedAt);
