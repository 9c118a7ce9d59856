/** The vendor's steps: open, write, submit and withdraw. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { DomainError, type FieldFault, invalid, invalidField } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Draw } from '@perennial/store/contracts/entitlement/draws';
import { registeredName } from '@perennial/store/customers/register/name';
import type { UseCaseDeps } from '../../../deps.ts';
import { findPerson } from '../../../platform/people/actions/name-of.ts';
import type { AssessmentChange, AssessmentOrder } from '../model.ts';
import { assessmentText } from '../rules/report.ts';
import { type Assessment, topicsOf } from '../rules.ts';
import { siteFiguresOf } from './figures.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

export const drawOf = ({
  tenant,
  no,
  customer,
  contract,
  openedAt,
  hours,
  serviceRequest,
}: Assessment): Draw => ({
  tenant,
  no,
  customer,
  openedAt,
  hours,
  metered: true,
  serviceRequest,
  underContract: contract,
  work: { service: 'consulting', kind: 'advice' },
});

type Order = AssessmentOrder & Pick<Assessment, 'key' | 'serviceRequest'>;

export const openAssessment = async (
  { store, now }: Deps,
  scope: Scope,
  order: Order,
): Promise<Assessment> => {
  const { kind, key, hours, serviceRequest, assessor = scope.actor.id } = order;
  const [known] = (await store.assessments.list(scope, { key })).items;
  if (known) return known;
  const site = await store.registers.get(scope, 'sites', order.site);
  if (!site) throw invalidField('/site', 'unknown', msg('site.notFound', { site: order.site }));
  const { customer } = site;
  const contract = await store.contracts.inForce(scope, customer, now(), site.id);
  if (!contract) throw invalidField('/site', 'noContract', msg('assessment.noContract', { customer }));
  const person = await findPerson(store, scope, assessor);
  if (!person || person.customer !== undefined || person.deactivatedAt !== undefined)
    throw invalidField('/assessor', 'unknown', msg('assessment.assessor', { person: assessor }));
  const period = { from: now() - order.days * dayMs, to: now() };
  const draft = {
    key,
    kind,
    assessor,
    hours,
    serviceRequest,
    customer,
    contract: contract.id,
    ...period,
    openedAt: now(),
    site: site.id,
    siteName: site.name,
    timeZone: site.timeZone,
    currency: currencyOf(contract),
    customerName: await registeredName(store, scope, 'customers', customer),
    figures: await siteFiguresOf(store, scope, site, period),
    topics: topicsOf(kind).map((id) => ({ id })),
    findings: [],
    decisions: [],
    version: 0,
  };
  return store.assessments.create(scope, { ...draft, state: 'draft' }, 'opened', (session, one) =>
    store.draws.reserve(session, scope, drawOf(one)),
  );
};

const requireDraft = ({ no, state }: Assessment): void => {
  if (state !== 'draft')
    throw new DomainError('record.illegalTransition', msg('assessment.notDraft', { no }));
};

export const editAssessment = async (
  { store, now }: Deps,
  scope: Scope,
  found: Assessment,
  change: AssessmentChange,
): Promise<Assessment> => {
  const { no, kind, site, customer, from, to } = found;
  const { rev, summary, topics = [], findings, refresh } = change;
  const known = topicsOf(kind);
  const faults = [
    ...topics.map(({ id }, i) => ({ path: `/topics/${i}/id`, topic: id })),
    ...(findings ?? []).map(({ topic }, i) => ({ path: `/findings/${i}/topic`, topic })),
  ].flatMap(({ path, topic }) =>
    known.includes(topic) ? [] : { path, code: 'unknown', ...msg('assessment.topic', { topic, known }) },
  );
  if (faults.length > 0) throw invalid(faults);
  const period = { from: now() - (to - from), to: now() };
  const measured = refresh && {
    ...period,
    figures: await siteFiguresOf(store, scope, { id: site, customer }, period),
  };
  const edited = await store.assessments.update(scope, no, (old) => {
    requireDraft(old);
    if ((rev ?? old.rev) !== old.rev) throw new DomainError('revision.conflict', msg('bi.changed', { no }));
    const record = {
      ...old,
      ...measured,
      summary: summary ?? old.summary,
      findings: findings ?? old.findings,
      topics: old.topics.map((topic) => topics.findLast(({ id }) => id === topic.id) ?? topic),
    };
    return canonicalText(record) === canonicalText(old) ? undefined : { record, action: 'edited' };
  });
  return edited ?? found;
};

const gapsOf = ({ summary, topics, findings }: Assessment): FieldFault[] => [
  ...(summary === undefined ? [{ path: '/summary', code: 'missing', ...msg('assessment.noSummary') }] : []),
  ...topics.flatMap(({ id: topic, rating }, i) => {
    const at = { path: `/topics/${i}/rating`, code: 'missing' };
    if (rating === undefined) return { ...at, ...msg('assessment.unrated', { topic }) };
    const isUnanswered = rating === 'poor' && !findings.some((one) => one.topic === topic);
    return isUnanswered ? { ...at, ...msg('assessment.poorWithout', { topic }) } : [];
  }),
];

/** @throws DomainError `request.invalid` with all that the draft lacks. */
export const submittedFrom = (draft: Assessment): Assessment => {
  const gaps = gapsOf(draft);
  if (gaps.length > 0) throw invalid(gaps);
  const next = { ...draft, version: draft.version + 1, approval: undefined, rejection: undefined };
  return { ...next, state: 'awaitingSignature', hash: textHash(assessmentText(next)) };
};

/** Freezes the content. The assessment's job then requests the signature. */
export const submitAssessment = async (
  { store }: Deps,
  scope: Scope,
  found: Assessment,
): Promise<Assessment> =>
  (await store.assessments.update(scope, found.no, (old) => {
    if (old.state === 'awaitingSignature') return undefined;
    requireDraft(old);
    const record = submittedFrom(old);
    const changes = [{ path: '/hash', old: null, new: record.hash ?? null }];
    return { record, action: 'submitted', changes };
  })) ?? found;

export const withdrawAssessment = async (
  { store }: Deps,
  scope: Scope,
  found: Assessment,
  reason: string,
): Promise<Assessment> =>
  (await store.assessments.update(
    scope,
    found.no,
    (old) => {
      if (old.state === 'withdrawn') return undefined;
      requireDraft(old);
      return { record: { ...old, state: 'withdrawn' }, action: 'withdrawn', reason };
    },
    (session, one) => store.draws.settle(session, drawOf(one), false),
  )) ?? found;
