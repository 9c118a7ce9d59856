/** A problem as its reader may see it. A customer gets nothing that was written about, or by, another one. */
import { stateOf } from '@perennial/domain/desk/article/rules';
import { levels } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import type { Store } from '../../../store.ts';
import { timelineOf } from '../rules/steps.ts';
import {
  causeCategories,
  checkResults,
  inconclusiveReasons,
  type Problem,
  problemActionKinds,
  problemOrigins,
  problemStates,
  timelineEvents,
} from '../rules.ts';

const category = z.enum(causeCategories);
const staffOnly = z.string().optional().describe('Not for customers');

export const summarySchema = model('ProblemSummary', {
  no: z.string(),
  state: z.enum(problemStates),
  title: z.string().describe('For a customer, that of its first incident'),
  origin: z.enum(problemOrigins).optional(),
  owner: staffOnly,
  category: category.optional(),
  statement: z.string().optional(),
  incidents: z.array(
    z.object({
      no: z.string(),
      customer: z.string(),
      contract: z.string(),
      site: z.string(),
      module: z.string(),
      level: z.enum(levels),
      title: z.string(),
      openedAt: instant,
    }),
  ),
  checkDueAt: instant.optional(),
  checks: z.array(
    z.object({
      from: instant,
      at: instant,
      result: z.enum(checkResults),
      reason: z.enum(inconclusiveReasons).optional(),
      recurrences: z.array(z.string()),
    }),
  ),
  openedAt: instant,
});

export const problemSchema = model('ProblemRecord', {
  ...summarySchema.shape,
  cause: z
    .object({
      category,
      summary: z.string(),
      whys: z.array(z.string()).optional(),
      factors: z.array(z.object({ category, text: z.string() })).optional(),
    })
    .optional()
    .describe('Not for customers'),
  workaround: staffOnly,
  outcome: staffOnly,
  knownError: z
    .object({ no: z.string(), state: z.enum(['published', 'draft', 'in-review', 'withdrawn']) })
    .optional(),
  actions: z.array(
    z.object({
      no: z.string(),
      kind: z.enum(problemActionKinds),
      what: z.string(),
      owner: z.string(),
      dueOn: z.string(),
      state: z.enum(['open', 'done', 'dropped']),
    }),
  ),
  timeline: z.array(
    z.object({ at: instant, event: z.enum(timelineEvents), ticket: z.string().optional(), text: staffOnly }),
  ),
});

export const summaryOf = (problem: Problem, { customer }: Scope): z.output<typeof summarySchema> => {
  const { no, state, statement, openedAt, title, origin, owner, causes, observation } = problem;
  const shared = {
    no,
    state,
    statement,
    openedAt,
    category: causes.at(-1)?.category,
    checkDueAt: observation?.until,
  };
  if (customer === undefined)
    return { ...shared, title, origin, owner, incidents: problem.incidents, checks: problem.checks };
  const incidents = problem.incidents.filter((one) => one.customer === customer);
  const checks = problem.checks.map(({ reason: _, recurrences, ...check }) => ({
    ...check,
    recurrences: recurrences.filter((ticket) => incidents.some((one) => one.no === ticket)),
  }));
  return { ...shared, title: incidents[0]?.title ?? no, incidents, checks };
};

/** Tickets, actions and the article are read with the reader's own scope. */
export const detailOf = async (
  store: Store,
  problem: Problem,
  scope: Scope,
): Promise<z.output<typeof problemSchema>> => {
  const summary = summaryOf(problem, scope);
  const internal = scope.customer === undefined ? problem : undefined;
  const [tickets, actions, article] = await Promise.all([
    Promise.all(summary.incidents.map(async ({ no }) => (await store.tickets.get(scope, no))?.record ?? [])),
    Promise.all(
      problem.actions.map(async ({ no, kind }) => {
        const action = await store.improvements.get(scope, no);
        return action ? [{ ...action, kind }] : [];
      }),
    ),
    problem.knownError ? store.articles.get(scope, problem.knownError) : undefined,
  ]);
  return {
    ...summary,
    cause: internal?.causes.at(-1),
    workaround: internal?.workaround,
    outcome: internal?.outcome,
    knownError: article && { no: article.no, state: stateOf(article) },
    actions: actions.flat(),
    timeline: timelineOf(tickets.flat(), internal),
  };
};
