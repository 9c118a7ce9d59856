import { performerRoles } from '@perennial/domain/delivery/upgrade/manual/rules';
import { requirementRisks } from '@perennial/domain/quality/requirement/rules';
import type { View } from '@perennial/feature-kit/record/read-routes';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import type { Store } from '../../../store.ts';
import { currentPack, isStale, loadPack } from '../queries/pack.ts';
import { hasConnection, installedSince, isValidated } from '../queries/status.ts';
import { progressOf } from '../rules/compose.ts';
import { deviationNo, isOpenDeviation, repeatableTests } from '../rules/pack.ts';
import { mayActAs } from '../rules/tests.ts';
import {
  conclusions,
  deviationStates,
  editionEndings,
  placeKinds,
  type Revalidation,
  revalidationStates,
  testVerdicts,
} from '../rules.ts';

const bilingual = z.object({ zh: z.string(), en: z.string() });
const conclusion = z.enum(conclusions);

const head = {
  no: z.string(),
  customer: z.string(),
  site: z.string(),
  siteName: z.string(),
  upgrade: z.string(),
  product: z.string(),
  version: z.string(),
  state: z.enum(revalidationStates),
  isValidated: z
    .boolean()
    .describe(
      'A passing conclusion is signed, the site has this version, and no upgrade has changed it since',
    ),
  isInstalled: z.boolean().describe('The site still has the version'),
  progress: z.object({ conclusion, missing: z.int(), openDeviations: z.int() }).optional(),
  editions: z.array(
    z.object({
      number: z.int(),
      hash: z.string(),
      conclusion,
      approval: z.string().optional(),
      ended: z.object({ how: z.enum(editionEndings), reason: z.string().optional() }).optional(),
      signed: z.object({ by: z.string(), at: instant }).optional(),
    }),
  ),
  openedAt: instant,
};

const run = model('RevalidationRun', {
  verdict: z.enum(testVerdicts),
  observed: bilingual,
  at: instant,
  place: z.object({ kind: z.enum(placeKinds), name: z.string().optional() }),
  by: z.string().optional().describe('Absent if Perennial measured it'),
  files: z.array(z.object({ sha256: z.string(), name: z.string() })).optional(),
  isEvent: z.boolean().optional(),
  isOutdated: z.boolean().optional(),
});

const test = z.object({
  id: z.string(),
  title: bilingual.describe('Of its requirement'),
  risk: z.enum(requirementRisks),
  kind: z.enum(['probe', 'manual', 'junit']),
  method: bilingual,
  expected: bilingual,
  criterion: bilingual.optional(),
  writes: z.boolean().optional(),
  role: z.enum(performerRoles).optional(),
  mayReport: z.boolean().describe('Whether the caller may report a result now'),
  result: z.enum([...testVerdicts, 'missing']),
  runs: z.array(run),
});

const deviation = z.object({
  id: z.string(),
  no: z.string(),
  test: z.string().optional(),
  title: bilingual,
  run,
  since: z.enum(deviationStates),
  isOpen: z.boolean(),
  outcomes: z.array(z.object({ text: z.string(), by: z.object({ name: z.string() }), at: instant })),
});

const headSchema = model('Revalidation', head);
const detailSchema = model('RevalidationDetail', {
  ...head,
  rev: z.int(),
  repeatAt: instant.optional().describe('Set while probes are being repeated'),
  mayRepeat: z.boolean(),
  isStale: z.boolean().describe('The records have changed since it was submitted, so it is being withdrawn'),
  tests: z.array(test),
  deviations: z.array(deviation),
});

export const headView = (store: Store): View<Revalidation> => ({
  schema: headSchema,
  of: async (record) => ({
    ...record,
    isInstalled: (await installedSince(store, record)) !== undefined,
    isValidated: await isValidated(store, record),
  }),
});

export const detailView = (store: Store): View<Revalidation> => ({
  schema: detailSchema,
  async of(record, { actor }) {
    const { state } = record;
    const { pack } = await (state === 'signed' ? loadPack : currentPack)(store, record);
    const isInstalled = (await installedSince(store, record)) !== undefined;
    return {
      ...record,
      isInstalled,
      progress: progressOf(pack),
      isValidated: await isValidated(store, record),
      isStale: await isStale(store, record),
      mayRepeat: isInstalled && repeatableTests(pack).length > 0 && (await hasConnection(store, record)),
      tests: pack.requirements.flatMap(({ title, risk, tests }) =>
        tests.map((one) => ({
          ...one,
          title,
          risk,
          mayReport: isInstalled && one.role !== undefined && mayActAs(actor, one.role),
        })),
      ),
      deviations: pack.deviations.map((one, i) => ({
        ...one,
        no: deviationNo(one, i),
        isOpen: isOpenDeviation(one),
      })),
    };
  },
});
