import { type ReleaseRef, releaseId } from '@perennial/domain/delivery/release/rules';
import { invalidField } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import { readJunit } from '../junit/read.ts';
import { junitLimits } from '../junit/rules.ts';
import { reportsOf } from '../queries/vendor-results.ts';
import type { TestReport } from '../records.ts';

/** Stores a JUnit file beside the release's earlier ones. The same bytes again return the first record. */
export const addReport = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  ref: ReleaseRef,
  { name, bytes }: { name: string; bytes: Uint8Array },
): Promise<TestReport> => {
  const cases = readJunit(bytes, name);
  const earlier = await reportsOf(store, scope, ref);
  const { files, casesPerRelease } = junitLimits;
  const total = earlier.reduce((sum, one) => sum + one.cases.length, cases.length);
  if (earlier.length >= files || total > casesPerRelease)
    throw invalidField(
      '/file',
      'too_big',
      msg('requirement.tooManyReports', { files, cases: casesPerRelease }),
    );
  const { sha256 } = await store.attachments.put(scope, { bytes, name, type: 'application/xml' });
  const release = releaseId(ref);
  return store.testReports.create(
    scope,
    {
      id: textHash(`${release}/${sha256}`).slice(0, 24),
      release,
      position: earlier.length + 1,
      file: { name, sha256 },
      uploadedBy: await nameOf(store, scope, scope.actor.id),
      openedAt: now(),
      cases,
    },
    'uploaded',
  );
};
