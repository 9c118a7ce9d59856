/** What HTTP accepts for tickets. Unknown fields are refused; instants are ISO-8601 with an offset. */

import { z } from 'zod';
import { registerId } from '../../customers/register/schema.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { isoInstant } from '../../time/schema.ts';
import { fieldValues, requestTypeNumber } from '../request-type/schema.ts';
import type { CommandBodies } from './commands/rules.ts';
import { maxDataScope } from './context/rules.ts';
import { maxAttachments } from './message/rules.ts';
import { planFault } from './plan-statement.ts';
import {
  checkKinds,
  faultClasses,
  holdTargets,
  impacts,
  levels,
  listLimits,
  maxReportAgeDays,
  messageChannels,
  nobody,
  type PostedCommand,
  requestKinds,
  selectableTypes,
  ticketChannels,
  ticketTypes,
  urgencies,
} from './rules.ts';

/** Non-empty free text. */
export const statement = text(8000);
const sha256 = z.string().regex(/^[0-9a-f]{64}$/, rule('attachment.hashFormat'));

export const maxTags = listLimits.tags;
export const tag = z
  .string()
  .trim()
  .toLowerCase()
  .regex(/^[^,\p{C}\p{Zl}\p{Zp}]{1,40}$/u, rule('ticket.tagFormat'));

export const assigneeFilter = registerId
  .or(z.literal(nobody))
  .describe('A person’s id, or `-` for open tickets without an assignee');

const requester = z.strictObject({
  name: text(100),
  email: z.email().max(254).optional(),
  phone: text(40).optional(),
});

export const openTicket = z
  .strictObject({
    type: z.enum(ticketTypes).optional().describe('Default: request if requestKind is given, else incident'),
    title: text(200),
    description: text(20_000),
    module: registerId,
    site: registerId,
    impact: z.enum(impacts),
    urgency: z.enum(urgencies),
    level: z.enum(levels).optional(),
    levelReason: text(500).optional(),
    channel: z.enum(ticketChannels).default('api'),
    requester,
    reportedAt: isoInstant
      .optional()
      .describe(
        `Staff only: when the customer reported it, at most ${maxReportAgeDays} days ago. The clocks start then`,
      ),
    dataScope: text(maxDataScope).optional(),
    unknown: z
      .array(z.enum(['site', 'module', 'impact']))
      .max(3)
      .optional()
      .describe('The fields that hold only a default. They are shown as questions'),
    requestKind: z.enum(requestKinds).optional(),
    estimate: z.strictObject({ hours: z.int().min(1).max(10_000), note: text(500).optional() }).optional(),
    attachments: z.array(sha256).max(maxAttachments).default([]),
    attachmentNames: z
      .record(sha256, text(200))
      .optional()
      .describe('The name to show for each hash. Default: the name of its first upload'),
    requestType: requestTypeNumber.optional().describe('Sets `type` and `requestKind`, and defines `fields`'),
    fields: fieldValues.optional(),
  })
  .refine((t) => t.level === undefined || t.levelReason !== undefined, {
    path: ['levelReason'],
    ...rule('ticket.levelDiffers'),
  })
  .refine((t) => t.requestType === undefined || (t.type ?? t.requestKind) === undefined, {
    path: ['type'],
    ...rule('requestType.setsType'),
  })
  .refine((t) => Object.keys(t.attachmentNames ?? {}).every((hash) => t.attachments.includes(hash)), {
    path: ['attachmentNames'],
    ...rule('attachment.notListed'),
  })
  .transform(({ type, ...ticket }) => ({
    type: type ?? (ticket.requestKind === undefined ? 'incident' : 'request'),
    ...ticket,
  }));
export type OpenTicket = z.infer<typeof openTicket>;

export const refileBody = z.strictObject({
  site: registerId.describe('A site of the right customer'),
  module: registerId.optional(),
  title: text(200).optional(),
  requester: requester.optional(),
  reportedAt: isoInstant.optional().describe('Default: the ticket’s time of report'),
  messages: z
    .array(z.int().min(1))
    .max(100)
    .describe('The `seq` of each message to copy. 1 is the description, with its files and fields'),
});
export type RefileBody = z.infer<typeof refileBody>;

const changeRecord = z.union([
  z.strictObject({ what: statement, impact: statement, prevention: statement }),
  z.strictObject({ noChange: text(2000) }),
]);
const rollback = z.union([z.strictObject({ step: registerId }), z.strictObject({ instructions: statement })]);

export const ticketNumber = z.string().regex(/^T-\d{1,15}$/, rule('ticket.numberFormat'));

const attachmentRef = z.union([sha256, z.strictObject({ sha256, name: text(200) })]);
export type AttachmentRef = z.infer<typeof attachmentRef>;

/** A message needs a text, a file or both. */
const message = <Shape extends z.ZodRawShape>(max: number, more: Shape) =>
  z
    .strictObject({
      text: z.string().trim().max(max).default(''),
      attachments: z
        .array(attachmentRef)
        .max(maxAttachments)
        .optional()
        .describe('Uploaded files: each a hash, or a hash with the name to show'),
      ...more,
    })
    .refine((body: { text?: unknown; attachments?: unknown }) => hasContent(body), {
      path: ['text'],
      ...rule('ticket.messageEmpty'),
    });

const hasContent = ({ text, attachments }: { text?: unknown; attachments?: unknown }): boolean =>
  text !== '' || (Array.isArray(attachments) && attachments.length > 0);

const seenSeq = z
  .int()
  .min(1)
  .optional()
  .describe(
    'The `seq` of the last event you have read. If somebody else has written since, the response is 409',
  );

const mentions = z.array(registerId).max(20).optional().describe('Ids of staff to notify');

const listChange = (item: z.ZodType<string, string>, max: number) =>
  z
    .strictObject({ add: z.array(item).max(max).optional(), remove: z.array(item).max(max).optional() })
    .refine(({ add = [], remove = [] }) => add.length + remove.length > 0, {
      path: ['add'],
      ...rule('ticket.addOrRemove'),
    });

/** A command's body as it is posted. Intake looks up the attachments before the workflow gets it. */
export type PostedBody<N extends PostedCommand> = N extends
  | 'answer'
  | 'updates'
  | 'messages'
  | 'record-customer-message'
  ? Omit<CommandBodies[N], 'attachments'> & { attachments?: AttachmentRef[] }
  : CommandBodies[N];

const feedback = z.strictObject({
  note: text(2000).optional(),
  rating: z
    .int()
    .min(1)
    .max(5)
    .optional()
    .describe('Customer satisfaction: 1 very dissatisfied, 5 very satisfied'),
});

export const commandBodies = {
  'acknowledge': z.strictObject({}),
  'triage': z
    .strictObject({
      class: z.enum(faultClasses).optional(),
      requestKind: z.enum(requestKinds).optional(),
      estimate: z.strictObject({ hours: z.int().min(1).max(10_000), note: text(500).optional() }).optional(),
      level: z.enum(levels).optional(),
      levelReason: text(500).optional(),
      group: registerId.optional(),
      site: registerId.optional().describe('Moves the ticket to another site of its customer'),
      module: registerId
        .optional()
        .describe('Moves the ticket to another module, with that module’s SLA targets'),
    })
    .refine((t) => t.class !== undefined || t.requestKind !== undefined, {
      path: ['class'],
      ...rule('ticket.classOrKind'),
    }),
  'assign': z
    .strictObject({
      assignee: z
        .preprocess((id) => (id === null ? nobody : id), assigneeFilter)
        .optional()
        .describe('A person’s id, or `-` to return the ticket to its group'),
      group: registerId.optional(),
    })
    .refine((a) => a.assignee !== undefined || a.group !== undefined, {
      path: ['assignee'],
      ...rule('ticket.assigneeOrGroup'),
    }),
  'respond': z
    .strictObject({
      plan: statement.superRefine((text, ctx) => {
        const fault = planFault(text);
        if (fault) ctx.addIssue({ code: 'custom', ...fault });
      }),
      rollback: statement.optional(),
      replacement: statement.optional(),
      none: text(1000).optional(),
      nextSteps: z
        .array(z.strictObject({ what: text(1000), owner: text(120), by: isoInstant }))
        .min(1, rule('ticket.stepsRequired'))
        .max(20),
      seenSeq,
    })
    .refine((r) => [r.rollback, r.replacement, r.none].filter((x) => x !== undefined).length >= 1, {
      path: ['rollback'],
      ...rule('ticket.interimRequired'),
    })
    .refine((r) => r.none === undefined || (r.rollback === undefined && r.replacement === undefined), {
      path: ['none'],
      ...rule('ticket.interimConflict'),
    }),
  'answer': message(8000, { mentions, seenSeq }),
  'retype': z.strictObject({ type: z.enum(selectableTypes), reason: text(500) }),
  'set-fields': z.strictObject({
    requestType: requestTypeNumber.optional().describe('Default: the ticket’s. It does not change `type`'),
    fields: fieldValues.default({}),
  }),
  'correct': z
    .strictObject({
      title: text(200),
      description: text(20_000),
      requester,
      channel: z.enum(ticketChannels),
      site: registerId.describe('Another site of the same customer and contract'),
      module: registerId,
      impact: z.enum(impacts),
      urgency: z.enum(urgencies),
      dataScope: z.string().trim().max(maxDataScope).describe('Empty: no data is affected'),
      reason: text(500),
    })
    .partial()
    .refine(({ reason: _, ...fields }) => Object.keys(fields).length > 0, rule('ticket.nothingToCorrect')),
  'start': z.strictObject({}),
  'workaround': z.strictObject({ what: statement, confirmedBy: text(120) }),
  'updates': message(8000, {
    visibility: z.enum(['public', 'internal']).default('public'),
    mentions,
    seenSeq,
  }),
  'messages': message(20_000, {}),
  'record-customer-message': message(20_000, {
    channel: z.enum(messageChannels).default('phone'),
    from: text(100).optional().describe('Who at the customer said it'),
  }),
  'mark-read': z.strictObject({}),
  'hold': z.strictObject({ on: z.enum(holdTargets), reason: text(1000) }),
  'resume': z.strictObject({ note: text(1000).optional() }),
  'priority': z.strictObject({ level: z.enum(levels), reason: text(500) }),
  'propose-fix': z.strictObject({
    summary: statement,
    changeRecord: changeRecord.optional(),
    rollback: rollback.optional(),
  }),
  'approve': z.strictObject({ verdict: z.enum(['approve', 'reject']), reason: text(1000) }),
  'verify': z.strictObject({
    checks: z
      .array(
        z.strictObject({
          kind: z.enum(checkKinds),
          result: z.enum(['pass', 'fail']),
          note: text(2000).optional(),
          evidence: text(2000).optional(),
        }),
      )
      .min(1)
      .max(20),
  }),
  'rollback': z.strictObject({ note: text(2000) }),
  'accept': feedback,
  'rate': feedback.refine(({ note, rating }) => (note ?? rating) !== undefined, {
    path: ['rating'],
    ...rule('ticket.ratingRequired'),
  }),
  'close': z.strictObject({ changeRecord: changeRecord.optional(), note: text(2000).optional() }),
  'reopen': z.strictObject({ reason: text(1000) }),
  'cancel': z.strictObject({ reason: text(1000) }),
  'attach-clock': z.strictObject({ clock: text(63), since: isoInstant.optional(), reason: text(1000) }),
  'stop-clock': z.strictObject({ clock: text(63), note: text(2000).optional() }),
  'log-work': z
    .strictObject({ from: isoInstant, to: isoInstant, note: text(1000).optional() })
    .refine((w) => w.to > w.from, { path: ['to'], ...rule('input.afterFrom', { from: 'from' }) })
    .refine((w) => w.to - w.from <= 86_400_000, {
      path: ['to'],
      ...rule('ticket.workTooLong'),
    }),
  'tag': listChange(tag, listLimits.tags),
  'watch': listChange(registerId, listLimits.watchers),
  'cc': listChange(z.string().trim().toLowerCase().max(254).pipe(z.email()), listLimits.cc),
  'link': z.strictObject({ ticket: ticketNumber }),
  'unlink': z.strictObject({ ticket: ticketNumber }),
  'major-incident': z.strictObject({
    incident: text(40)
      .optional()
      .describe('Such as MI-1001. Without it, the ticket leaves its major incident'),
  }),
  'merge': z.strictObject({ into: ticketNumber.describe('An open ticket of the same customer') }),
} satisfies { [N in PostedCommand]: z.ZodType<PostedBody<N>> };
