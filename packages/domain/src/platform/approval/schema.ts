/** What HTTP accepts about approvals. */
import { z } from 'zod';
import { registerId } from '../../customers/register/schema.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { roles } from '../../scope/rules.ts';
import { isoInstant } from '../../time/schema.ts';
import { reasonText } from '../reason/schema.ts';
import { meanings, purposes, signingMethods, verdicts } from '../signature/rules.ts';
import { policyIds } from './rules.ts';

const version = z.int().min(1).max(1_000_000_000);
const hash = z.string().regex(/^[0-9a-f]{64}$/, rule('input.sha256'));
const statement = z.strictObject({ 'zh-CN': text(2000), 'en': text(2000) });
/** Numbers of tickets and migrations, ids of contracts: no dots, for the approval's number is made of them. */
const subjectId = z.string().regex(/^[A-Za-z0-9][A-Za-z0-9_-]{0,62}$/, rule('input.idMixedCase'));

export const requestBody = z.strictObject({
  subject: z.strictObject({
    type: z.enum(['ticket', 'migration', 'upgrade', 'change', 'contract', 'document']),
    id: subjectId,
  }),
  gate: z.string().regex(/^[a-z][a-z0-9-]{0,39}$/, rule('input.shortName')),
  customer: registerId,
  title: text(200),
  statement,
  record: z.strictObject({
    type: registerId,
    id: text(100),
    version,
    hash,
  }),
  policy: z.enum(policyIds),
  window: z
    .strictObject({ from: isoInstant, to: isoInstant })
    .refine((w) => w.from < w.to, { path: ['to'], ...rule('approval.windowOrder') })
    .optional(),
});

export const challengeBody = z.strictObject({
  purpose: z.enum(purposes).default('approve'),
  verdict: z.enum(verdicts).default('approve'),
  reason: text(1000).optional(),
  /** Default: the first missing role that the signer holds. */
  role: z.enum(roles).optional(),
  /** Id of the person who has delegated the role. Default: the only one, if the signer holds no missing role. */
  onBehalfOf: registerId.optional(),
  authentication: z.enum(signingMethods).default('password+totp'),
  /** Which passkey will answer; needed where the person has several. */
  credential: z
    .string()
    .regex(/^[\w-]{16,1400}$/, rule('approval.passkeyId'))
    .optional(),
});

export const signBody = z
  .strictObject({
    challenge: z.string().regex(/^[0-9a-f]{64}$/, rule('approval.challengeFormat')),
    meaning: z.enum(meanings),
    verdict: z.enum(verdicts),
    reason: text(1000).optional(),
    password: z.string().min(1).max(1000).optional(),
    totp: z
      .string()
      .regex(/^\d{6}$/, rule('approval.codeFormat'))
      .optional(),
    assertion: z.record(z.string(), z.unknown()).optional(),
  })
  .refine((b) => (b.assertion === undefined) === (b.password !== undefined && b.totp !== undefined), {
    path: ['password'],
    ...rule('approval.proofRequired'),
  });

export const delegateBody = z.strictObject({
  to: registerId,
  role: z.enum(roles),
  since: isoInstant.optional(),
  until: isoInstant,
  reason: reasonText,
});

export const revokeBody = z.strictObject({ signature: z.uuid(), reason: reasonText });

/** `type` and `id` of the record stay what they are. */
export const editedBody = z.strictObject({
  record: z.strictObject({ version, hash, statement: statement.optional() }),
  reason: reasonText,
});

export const beginExecutionBody = z.strictObject({});

export const approvalsQuery = z.strictObject({
  waitingFor: z.literal('me').optional(),
  state: z.enum(['pending', 'approved', 'executing', 'rejected', 'expired']).optional(),
  subject: z
    .string()
    .regex(/^[a-z]+\/[A-Za-z0-9._-]{1,63}$/, rule('approval.subjectFormat'))
    .optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

const commaSeparated = z
  .string()
  .max(1000)
  .transform((given) => given.split(','));

export const signersQuery = z
  .strictObject({
    policy: z.enum(policyIds).optional(),
    roles: commaSeparated
      .pipe(z.array(z.enum(roles)).max(2))
      .optional()
      .describe('In place of `policy`: one or two roles, separated by a comma'),
    customer: registerId.optional(),
    authors: commaSeparated.optional().describe('Ids of the people who may not sign, separated by commas'),
  })
  .refine((query) => (query.policy === undefined) !== (query.roles === undefined), {
    path: ['policy'],
    ...rule('vendor.policyOrRoles'),
  });
