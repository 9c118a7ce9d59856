import { checkKinds, faultClasses, levels, ticketStates } from '@perennial/domain/desk/ticket/rules';
import {
  type Diagnosis,
  findingResults,
  suggestedClass,
  symptoms,
  verdictOf,
  verdicts,
} from '@perennial/domain/prevention/diagnosis/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { locales } from '@perennial/messages/translate';
import { instant, model, type ViewOf } from '@perennial/service-kit/response';
import { z } from 'zod';
import { findAnswer, publicArticles } from '../../../desk/article/queries/find-answer.ts';
import { vendorScope } from '../../../desk/inbound/actions/deps.ts';
import { statusOf } from '../../../desk/inbound/actions/status.ts';
import type { Store } from '../../../store.ts';
import { diagnosisMessages } from '../messages.ts';

export const diagnosisSchema = model('Diagnosis', {
  id: z.string(),
  at: instant,
  site: z.string(),
  module: z.string(),
  symptom: z.enum(symptoms),
  note: z.string().optional(),
  verdict: z.enum(verdicts).optional().describe('Absent while the checks run'),
  checkedAt: instant.optional().describe('When the checks began. Absent if the module has none'),
  findings: z.array(
    z.object({
      kind: z.enum(checkKinds),
      result: z.enum(findingResults),
      summary: z
        .object({ en: z.string(), 'zh-CN': z.string() })
        .optional()
        .describe('What a collector or a monitor measured'),
      monitor: z
        .object({ name: z.string(), ticket: z.string().optional() })
        .optional()
        .describe('A monitor that is down or degraded, and the ticket that it has opened'),
      id: z.string().optional().describe('For staff only'),
      evidence: z.string().optional().describe('For staff only'),
    }),
  ),
  failed: z.string().optional().describe('Why the checks did not run. For staff only'),
  suggestedClass: z.enum(faultClasses).optional(),
  articles: z
    .array(z.object({ no: z.string(), title: z.string() }))
    .optional()
    .describe('Absent in lists'),
  reported: z
    .boolean()
    .describe('Whether a ticket was asked for. Without `ticket`, the request waits for an agent'),
  ticket: z
    .object({
      no: z.string(),
      level: z.enum(levels),
      state: z.enum(ticketStates),
      due: z.object({ clock: z.string(), dueAt: instant }).optional(),
    })
    .optional(),
});

/** Articles that answer the note, and then the module's articles about the symptom. */
export const articlesFor = async (store: Store, scope: Scope, { note, symptom, module }: Diagnosis) => {
  const keywords =
    symptom === 'other' ? [] : locales.map((locale) => diagnosisMessages(locale)(`keywords.${symptom}`));
  const [answers, related] = await Promise.all([
    note ? findAnswer(store, scope, note) : [],
    keywords.length > 0 ? publicArticles(store, scope, { q: keywords.join(' '), limit: 8 }) : [],
  ]);
  const all = [
    ...answers,
    ...related.filter(({ modules }) => modules.length === 0 || modules.includes(module)),
  ];
  return [...new Map(all.map(({ no, title }) => [no, { no, title }])).values()].slice(0, 3);
};

const ticketOf = async (store: Store, scope: Scope, { tenant, ticket, inbound }: Diagnosis) => {
  // An agent may have adopted the request from the triage inbox since.
  const no =
    ticket ?? (inbound && (await store.inbound.get(vendorScope({ tenant, id: inbound }), inbound))?.ticket);
  const found = no ? await store.tickets.get(scope, no) : undefined;
  return found && statusOf(found.record);
};

export const diagnosisView = async (
  store: Store,
  scope: Scope,
  diagnosis: Diagnosis,
  articles?: { no: string; title: string }[],
): Promise<ViewOf<typeof diagnosisSchema>> => {
  const { result, symptom, run, inbound } = diagnosis;
  const isStaff = scope.customer === undefined;
  return {
    ...diagnosis,
    verdict: result && verdictOf(result),
    checkedAt: run?.at ?? (result?.findings.some(({ summary }) => summary) ? diagnosis.at : undefined),
    // Even a check's id may name a host or a table.
    findings:
      result?.findings.map((one) => (isStaff ? one : { ...one, id: undefined, evidence: undefined })) ?? [],
    failed: isStaff ? result?.failed : undefined,
    suggestedClass: result && suggestedClass(symptom, result),
    articles,
    reported: inbound !== undefined,
    ticket: await ticketOf(store, scope, diagnosis),
  };
};
