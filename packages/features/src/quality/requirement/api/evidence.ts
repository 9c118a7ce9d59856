import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findRelease } from '../../../delivery/release/api/index.ts';
import { addReport } from '../actions/add-report.ts';
import { countCases, matchTests, notPassed, uncountedKeys } from '../junit/match.ts';
import { evidenceStates, junitLimits } from '../junit/rules.ts';
import { visibleRequirements } from '../queries/in-force.ts';
import { reportsOf } from '../queries/vendor-results.ts';
import type { TestReport } from '../records.ts';
import { evidenceSchema, reportSchema, tag } from './responses.ts';

const reportView = ({ file, uploadedBy, openedAt, cases }: TestReport): z.output<typeof reportSchema> => ({
  file,
  uploadedBy,
  uploadedAt: openedAt,
  cases: countCases(cases),
  notPassed: notPassed(cases),
});

export const evidenceRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/releases/:id/junit',
    permission: 'requirement.evidence',
    summary: 'Upload a JUnit XML file of a release',
    description: `At most ${junitLimits.megabytes} MB. Earlier files are kept, and the same file is stored once.`,
    tag,
    query: closed({ name: text(300).default('junit.xml') }),
    body: z.string().meta({ format: 'binary' }),
    bodyType: 'application/xml',
    statuses: { 201: 'The file, and the numbers of its cases' },
    response: reportSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const release = await findRelease(store, scope, c.req.param('id'));
      const file = { ...readQuery(), bytes: new Uint8Array(await c.req.arrayBuffer()) };
      return respond(reportView(await addReport(deps, scope, release, file)), 201);
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/releases/:id/junit',
    permission: 'requirement.read',
    summary: 'Get the vendor’s test evidence of a release',
    description: 'Lists every JUnit test of the requirements in force, those that have not passed first.',
    tag,
    response: evidenceSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const release = await findRelease(store, scope, c.req.param('id'));
      const requirements = await visibleRequirements(store, scope, { product: release.product });
      const specs = requirements.flatMap(({ spec, retired }) => (retired ? [] : spec));
      const reports = await reportsOf(store, scope, release);
      const matched = matchTests(specs, reports);
      // Other cases may test another customer's requirements.
      const shown = scope.customer === undefined ? reports : [];
      return respond({
        files: shown.map(reportView),
        tests: matched
          .map(({ spec, test, state, results }) => ({
            ...spec,
            test: test.id,
            case: test.case,
            state,
            results,
          }))
          .sort((a, b) => evidenceStates.indexOf(a.state) - evidenceStates.indexOf(b.state)),
        uncounted: uncountedKeys(specs, matched, shown),
      });
    },
  });
};
