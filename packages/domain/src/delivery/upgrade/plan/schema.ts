import { z } from 'zod';
import { productId } from '../../../customers/register/id.ts';
import { registerId } from '../../../customers/register/schema.ts';
import { closed } from '../../../input/closed.ts';
import { milliseconds } from '../../../input/milliseconds.ts';
import { oneOf } from '../../../input/one-of.ts';
import { rule } from '../../../input/rule.ts';
import { webUrl } from '../../../input/web-url.ts';
import { policyIds } from '../../../platform/approval/rules.ts';
import { phasePlan } from '../../../platform/flow/phase-plan/schema.ts';
import { expectedStatus, httpRequestFields } from '../../../prevention/probe/http-schema.ts';
import { riskClasses } from '../../change/rules.ts';
import { deliveredArtefact } from '../../release/artefacts.ts';
import { exclusions, mayChange, siteData } from '../../site-data/schema.ts';
import { inBoth, instruction, manualProbe, manualQuery } from '../manual/schema.ts';
import { rehearsal } from '../rehearsal/schema.ts';
import { upgradePhases } from '../run/phases/rules.ts';
import { copyFailureActions } from '../safety-copy/rules.ts';
import { siteStages } from '../site/rules.ts';
import { writerSettings } from '../writer-hold/schema.ts';
import type { Invariant, PlanCheck, PlanInvariant, Probe, WaveTake } from './rules.ts';

const text = (max: number) => z.string().trim().min(1, rule('input.notEmpty')).max(max);
const script = z.string().trim().min(1).max(20_000);
/** Of a step or a check. It names a file in the site's journal and a field in the store. */
const id = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/, rule('input.idDashes'));
const title = inBoth(text(200)).optional();

export const step = closed({
  id,
  title,
  run: script,
  check: script.optional(),
  undo: script.optional(),
  timeoutMs: milliseconds,
});

const http = closed({
  kind: z.literal('http'),
  path: z.string().max(2_000).regex(/^\//, rule('plan.sitePath')),
  ...httpRequestFields,
  expectStatus: expectedStatus.optional(),
  expectText: text(500).optional(),
  timeoutMs: milliseconds.optional(),
});
const sql = closed({ kind: z.literal('sql'), query: script, timeoutMs: milliseconds.optional() });
const prometheus = closed({ kind: z.literal('prometheus'), query: text(4_000) });
const command = closed({ kind: z.literal('command'), run: script, timeoutMs: milliseconds.optional() });
const webhook = closed({ kind: z.literal('webhook'), url: webUrl });

export const probe: z.ZodType<Probe> = z.discriminatedUnion('kind', [
  http,
  sql,
  prometheus,
  command,
  webhook,
]);

const check = closed({
  id,
  title,
  probe,
  count: z.int().min(1).max(1_000).optional(),
  intervalMs: milliseconds.optional(),
  failureLimit: z.int().min(0).max(1_000).optional(),
  inconclusiveLimit: z.int().min(0).max(1_000).optional(),
  expect: closed({
    min: z.number().optional(),
    max: z.number().optional(),
    equals: z.string(rule('input.quoted')).max(1_000).optional(),
  }).optional(),
  baseline: closed({
    maxIncreasePct: z.number().min(0).max(10_000),
    ignoreBelow: z.number().min(0).optional(),
  }).optional(),
});

const invariantProbe: z.ZodType<Invariant['probe']> = z.discriminatedUnion('kind', [sql, command]);

const names = z.array(registerId).min(1).max(5_000);
const take = oneOf<WaveTake>({
  ring: closed({ ring: registerId }),
  sites: closed({ sites: names }),
  count: closed({ count: z.int().min(1).max(5_000) }),
  percent: closed({ percent: z.number().min(0.01).max(100).multipleOf(0.01) }),
  rest: closed({ rest: z.literal(true) }),
});

const wave = closed({
  name: text(100),
  take,
  parallel: z.int().min(1).max(50).optional(),
  soakMs: milliseconds.optional(),
  maxFailed: z.int().min(0).max(5_000).optional(),
});

const policy = z.enum(policyIds);

const recipeOf = <S extends z.ZodType>(one: S) =>
  closed({
    version: one.optional(),
    prerequisites: one.optional(),
    backup: one,
    restoreCheck: one,
    snapshot: one.optional(),
    drain: one.optional(),
    stop: one.optional(),
    scratch: z.array(step).min(1).max(5).optional(),
    apply: z.array(one).min(1, rule('plan.stepsRequired')).max(50),
    migrate: z.array(one).max(50),
  });

/** The steps and checks that run at a site. */
export const sitePart = closed({
  release: closed({ product: productId, version: text(60) }),
  recipe: recipeOf(step),
  checks: z.array(check).max(100),
  regression: z.array(check).max(200),
  invariants: z.array(closed({ id, title, probe: invariantProbe })).max(200),
  data: siteData.optional(),
  artefacts: z.array(deliveredArtefact).max(200).optional(),
});

export const work = z.union([script, instruction]);

const planCheck = closed({
  ...check.shape,
  probe: z.discriminatedUnion('kind', [http, sql, prometheus, command, webhook, manualProbe]),
}) as z.ZodType<PlanCheck>;

const planInvariant = closed({
  id,
  title,
  probe: z.discriminatedUnion('kind', [sql, command, manualQuery]),
}) as z.ZodType<PlanInvariant>;

/** The parts that may hold instructions for people. */
export const planParts = {
  recipe: recipeOf(closed({ ...step.shape, run: work, undo: work.optional() })),
  checks: z.array(planCheck).min(1, rule('plan.checksRequired')).max(100),
  regression: z.array(planCheck).max(200),
  invariants: z.array(planInvariant).max(200),
};

/** A plan as its author writes it, already read from YAML or JSON. `readUpgradePlan` holds the rules across fields. */
export const upgradePlanFile = closed({
  version: z.literal(2, rule('plan.upgradeVersion')),
  name: registerId,
  ...sitePart.shape,
  ...planParts,
  mayChange: mayChange.optional(),
  risk: z.enum(riskClasses),
  reason: text(2_000),
  impact: text(2_000),
  exclude: exclusions.optional(),
  select: closed({
    sites: names.optional(),
    customers: names.optional(),
    rings: names.optional(),
    except: names.optional(),
  }),
  rehearsal,
  waves: z.array(wave).min(1, rule('plan.wavesRequired')).max(100),
  soakMs: milliseconds.optional(),
  preflight: closed({
    freeBytes: z.int().min(0).optional(),
    maxBackupAgeMs: milliseconds.optional(),
  }).optional(),
  safetyCopy: closed({
    plannedMs: milliseconds.optional(),
    waitMs: milliseconds.optional(),
    onFailure: z.enum(copyFailureActions).optional(),
    rerunBackup: z.boolean().optional(),
  }).optional(),
  writers: closed({ ...writerSettings.shape, steps: z.array(step).max(11).optional() }).optional(),
  phases: z.partialRecord(z.enum(upgradePhases), phasePlan).optional(),
  stages: z.partialRecord(z.enum(siteStages), closed({ plannedMs: milliseconds })).optional(),
  approvals: closed({ plan: policy.optional(), passFreeze: policy.optional() }).optional(),
  noticeMs: milliseconds.optional(),
  startAt: z.iso.datetime({ offset: true, ...rule('input.timestamp') }).optional(),
});
