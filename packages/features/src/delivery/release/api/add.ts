import { checkRelease } from '@perennial/domain/delivery/release/check';
import { releaseFile } from '@perennial/domain/delivery/release/schema';
import { DomainError } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { readFileBody } from '@perennial/feature-kit/http/read-file';
import { invalid } from '@perennial/service-kit/problem';
import { readReason } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { requireModules } from '../../../desk/article/api/index.ts';
import { hooks } from '../../../registry/hooks.ts';
import { tag } from './find.ts';
import { requireTickets } from './fixes.ts';
import { releaseSchema } from './responses.ts';
import { withSbom } from './sbom.ts';

const query = z.strictObject({
  sbom: z
    .string()
    .regex(/^[0-9a-f]{64}$/, rule('attachment.hashFormat'))
    .optional(),
});

export const addReleaseRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/releases',
    record: 'release/*',
    permission: 'release.write',
    summary: 'Add a release (JSON or YAML)',
    description:
      'A draft can be replaced, and a published release corrected until an upgrade uses it. `sbom` is the hash of an attachment in CycloneDX or SPDX 2 JSON.',
    tag,
    query,
    body: releaseFile,
    reason: 'if changed',
    statuses: { 201: 'The release', 200: 'The release already existed, or was replaced' },
    response: releaseSchema,
    handle: async (c, { readQuery, respond }) => {
      const reason = readReason(c);
      const { sbom } = readQuery();
      const { value, lineOf } = await readFileBody(c);
      const checked = checkRelease(value);
      if ('errors' in checked) throw invalid(withLines(checked.errors, lineOf));
      const { scope } = c.var;
      const given =
        sbom === undefined ? checked.release : await withSbom(store, scope, checked.release, sbom);
      try {
        await requireModules(store, scope, given.modules ?? []);
        await requireTickets(store, scope, given);
        for (const one of hooks) await one.checkAffected?.(store, scope, given.affects);
        const { outcome, release } = await store.releases.put(scope, given, reason);
        return respond(release, outcome === 'created' ? 201 : 200);
      } catch (e) {
        if (!(e instanceof DomainError) || e.details.errors === undefined) throw e;
        throw invalid(withLines(e.details.errors, lineOf));
      }
    },
  });
};
