/** Agent protocol messages, parsed after signature verification. */

import { z } from 'zod';
import { registerId } from '../../../customers/register/schema.ts';
import { absolutePath } from '../../../input/absolute-path.ts';
import { closed } from '../../../input/closed.ts';
import { rule } from '../../../input/rule.ts';
import { webUrl } from '../../../input/web-url.ts';
import { reasonText } from '../../../platform/reason/schema.ts';
import { evidenceCode, probeInputs, probeResult, scheduledResult } from '../../../prevention/probe/schema.ts';
import { reachedDatabase } from '../../site-data/identity.ts';
import { cover } from '../../site-data/schema.ts';
import { surveyAnswer, surveyRequest } from '../../site-survey/schema.ts';
import { probe, sitePart, step } from '../plan/schema.ts';
import { agentRefusals } from './rules.ts';
import type { AgentAnswer, AgentTask } from './task.ts';
import { toolCall, toolResults } from './tool-call.ts';

const id = z.uuid();
const output = z.string().max(20_000);
const env = z.record(z.string(), z.string());
const sha256 = z.string().regex(/^[0-9a-f]{64}$/);

const answer: z.ZodType<AgentAnswer> = z.strictObject({
  id,
  outcome: z
    .strictObject({
      result: z.enum(['done', 'failed', 'unknown']),
      exitCode: z.int().optional(),
      output: z.string(),
      tookMs: z.number().min(0),
      repeated: z.boolean(),
    })
    .optional(),
  answer: z.strictObject({ exitCode: z.int(), output }).optional(),
  facts: z
    .strictObject({
      version: z.string().max(200).optional(),
      freeBytes: z.number().optional(),
      backupAt: z.number().optional(),
    })
    .optional(),
  databases: z.array(reachedDatabase).max(10).optional(),
  surveyed: surveyAnswer.optional(),
  probed: probeResult.optional(),
  measured: z
    .strictObject({
      value: z.string().optional(),
      pass: z.boolean().optional(),
      path: z.string().max(300).optional(),
      evidence: output,
      ...evidenceCode,
      exitCode: z.int().optional(),
      digest: z.strictObject({ count: z.int().min(0), hash: sha256, text: z.string().optional() }).optional(),
    })
    .optional(),
  results: toolResults.partial().optional(),
  noDatabase: z.boolean().optional(),
  refused: z.string().max(1_000).optional(),
  notPlanned: z.boolean().optional(),
  unavailable: z.string().max(4_000).optional(),
});

export const agentMessage = z.strictObject({
  /** Unique per message, including retries. */
  id,
  /** Epoch ms by the agent's clock. */
  at: z.int(),
  /** Tasks in progress, which the vendor must not resend. */
  working: z.array(id).max(500),
  answers: z.array(answer).max(50),
  /** Why the agent rejected earlier replies. */
  refused: z.array(z.enum(agentRefusals)).max(50),
  /** Long-poll timeout. If absent, the agent requests no tasks. */
  waitMs: z.int().min(0).max(8_000).optional(),
  /** From an agent that runs checks: the hash of the set that it has, and its buffered results. */
  checks: z
    .strictObject({ setHash: sha256.optional(), results: z.array(scheduledResult).max(500) })
    .optional(),
});
export type AgentMessage = z.infer<typeof agentMessage>;

const task: z.ZodType<AgentTask> = z.strictObject({
  id,
  scratch: z
    .string()
    .regex(/^[\w-]{1,40}$/)
    .optional(),
  work: z.discriminatedUnion('kind', [
    z.strictObject({
      kind: z.literal('execute'),
      order: z.strictObject({
        key: z.string().max(500),
        step,
        direction: z.enum(['run', 'undo']),
        planHash: sha256,
        givenAt: z.number(),
        env,
      }),
    }),
    z.strictObject({
      kind: z.literal('ask'),
      question: z.strictObject({
        script: z.string(),
        planHash: sha256,
        env,
        timeoutMs: z.number().positive(),
      }),
    }),
    z.strictObject({ kind: z.literal('facts') }),
    z.strictObject({ kind: z.literal('identity') }),
    z.strictObject({ kind: z.literal('survey'), request: surveyRequest, planHash: sha256.optional() }),
    z.strictObject({
      kind: z.literal('link'),
      host: z.string(),
      port: z.int(),
      database: z.string().optional(),
    }),
    z.strictObject({ kind: z.literal('tool'), planHash: sha256, call: toolCall }),
    z.strictObject({
      kind: z.literal('probe'),
      planHash: sha256,
      probe,
      whole: z.boolean(),
      env,
      url: z.string().optional(),
    }),
    z.strictObject({ kind: z.literal('check'), setHash: sha256, id: z.string(), inputs: probeInputs }),
  ]),
});

export const agentReply = z.strictObject({
  /** The request's id. */
  to: id,
  tasks: z.array(task),
  plans: z.array(
    z.strictObject({
      atSite: sitePart.extend({ version: z.literal(2).optional(), tests: z.array(sha256).optional() }),
      rest: sha256,
    }),
  ),
  /** The text of the signed check set, if the agent has another. Null: none is signed. */
  checkSet: z.string().nullable().optional(),
});
export type AgentReply = z.infer<typeof agentReply>;

/** The agent's configuration file: the registration response plus the site operator's settings. */
export const agentConfig = closed({
  url: webUrl,
  tenant: z.string().min(1),
  id: registerId,
  /** Its own private key, and the vendor's public one. */
  key: z.string().min(1),
  vendorKey: z.string().min(1),
  folder: absolutePath,
  /** Extra environment variables for scripts. Values of `secrets` are redacted from their output. */
  env: env.optional(),
  secrets: env.optional(),
  /** Prints `version=...` and `backup=...`. */
  facts: z.string().optional(),
  /** The ERP's URL for the HTTP probes of upgrades. Default: the site's `url` in the vendor's register. */
  siteUrl: webUrl.optional(),
  /** What migrations may reach through this agent: a server as `host:port`, or a PostgreSQL database as `host:port/database`. */
  databases: z
    .array(
      z
        .string()
        .regex(
          /^(\[[\da-fA-F:.]+\]|[\w.-]+):\d{1,5}(\/[^/?*\p{Cc}]{1,63})?$/u,
          rule('agent.databaseAddress'),
        ),
    )
    .max(100)
    .optional(),
  /** What upgrades cover at this site, in addition to what the signed plan covers. */
  cover: cover.optional(),
  /** Switches checks on. `database` is the URL of a read-only role; with `onlySet`, no set of another hash is accepted. */
  checks: closed({ database: z.string().min(1).optional(), onlySet: sha256.optional() }).optional(),
});
export type AgentConfig = z.infer<typeof agentConfig>;

export const registerAgentBody = closed({
  id: registerId,
  site: registerId,
  folder: agentConfig.shape.folder.default('/srv/erp'),
  facts: z.string().trim().min(1).max(20_000).optional(),
  databases: agentConfig.shape.databases,
}).refine(({ folder, facts }) => facts === undefined || folder.startsWith('/'), {
  path: ['facts'],
  ...rule('site.windows'),
});
export const revokeAgentBody = closed({ reason: reasonText });
