/** The work that tickets, approvals, runs and the platform's other records are waiting for. */

import { titleIn } from '@perennial/compose/summary/read';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { describeTask } from '@perennial/domain/delivery/upgrade/manual/describe';
import { mayGiveUp, mayPerform, taskPage } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { Action } from '@perennial/domain/platform/access/matrix';
import { may } from '@perennial/domain/platform/access/policy';
import { awaitsReview, waitsFor } from '@perennial/domain/platform/approval/quorum/rules';
import type { Task } from '@perennial/domain/platform/record/task';
import { isCustomerRole, rolesOf } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import type { Work } from '@perennial/feature-kit/record/entry';
import { inLocale } from '@perennial/messages/translate';
import { planOfSite } from '../../../delivery/upgrade/tasks/view.ts';
import type { WorkQuery } from '../../../hooks.ts';
import { lookupMessages } from '../../../platform/lookup/messages.ts';
import { platformEntry } from '../../../platform/lookup/queries/platform-entry.ts';
import { stallText } from '../../recovery/stall-text.ts';
import { inboxMessages } from '../messages.ts';
import { mentionDays, undeliveredDays } from '../rules.ts';
import type { RunHead } from './reads.ts';
import { ticketWork } from './ticket-work.ts';

type Source = (query: WorkQuery) => Promise<Work[]>;

const mentions: Source = async (query) => {
  const { store, person: owner, now, locale } = query;
  const found = owner === undefined ? [] : await store.inboxReads.mentions(query, now - mentionDays * dayMs);
  return found.map((one) => ({
    ...platformEntry('mention', one, locale),
    action: 'read',
    owner,
    part: `${one.seq}`,
  }));
};

const replyDrafts: Source = async (query) =>
  (await query.store.inboxReads.replyDrafts(query)).map(({ id, owner, no, title, customer }) => ({
    ...platformEntry('reply-draft', { no, title, customer }, query.locale),
    action: 'review',
    permission: 'command:updates',
    owner,
    part: id,
  }));

const approvals: Source = async (query) => {
  const {
    store,
    scope: { actor },
    now,
    locale,
  } = query;
  const open = await store.inboxReads.approvals(query);
  return open
    .filter((one) => one.state === 'pending' || awaitsReview(one))
    .map((one) => {
      const { subject, policy, openedAt, missing } = one;
      const [title, summary] = [titleIn(one, locale), one.summary?.[locale]];
      const isMine = waitsFor(one, actor.id, rolesOf(actor), now);
      const review = awaitsReview(one) ? (one.breakGlass ?? one.retrospective) : undefined;
      return {
        ...platformEntry('approval', { ...one, title: title.replace(`${subject.id}: `, '') }, locale),
        action: review ? 'review' : 'sign',
        dueAt: review?.reviewDueAt ?? (policy.deadline && openedAt + policy.deadline.afterMs),
        isMine,
        // Others may not be allowed to see the amounts.
        ...(isMine && summary && { summary: [summary.request, ...summary.money.slice(0, 2)].join(' ') }),
        isForCustomer: !review && missing.every(({ role }) => isCustomerRole(role)),
      };
    });
};

const runTask = ({ state, phase, author, approvals: gates, isSignOffDue }: RunHead): Task => {
  // Anybody who can must see a blocked run: its author may be away.
  if (state === 'blocked') return { action: 'unblock' };
  const owner = author.id;
  if (state !== 'running') return { action: state === 'ready' ? 'start' : 'resume', owner };
  if (isSignOffDue) return { action: 'request-sign-off', owner };
  const isGo =
    phase === 'go-no-go' && gates.findLast(({ gate }) => gate === 'go-no-go')?.state === 'approved';
  return { action: isGo ? 'cut-over' : 'wait', owner };
};

const runs =
  (kind: 'migration' | 'upgrade'): Source =>
  async (query) =>
    (await query.store.inboxReads[`${kind}s`](query)).map((run) => ({
      ...platformEntry(kind, run, query.locale),
      ...runTask(run),
      permission: `${kind}.operate`,
    }));

const manualSteps: Source = async (query) => {
  const { store, scope, locale } = query;
  const waiting = await store.inboxReads.manualSteps(query);
  const sites = await store.registers.getMany(
    scope,
    'sites',
    waiting.map(({ site }) => site),
  );
  return Promise.all(
    waiting.map(async (record): Promise<Work> => {
      const { upgrade: no, customer, site, task } = record;
      const title = `${sites.get(site)?.name ?? site} · ${describeTask(await planOfSite(store, record), task, locale).title}`;
      return {
        ...platformEntry('upgrade', { no, title, customer, site, openedAt: task.since }, locale),
        link: taskPage(record),
        action: 'carry-out',
        part: `${site}/${task.number}`,
        dueAt: task.since + task.timeoutMs,
        // Once it is escalated, it is the leads' too.
        isMine: ((task.reminded ?? 0) > 1 ? mayGiveUp : mayPerform)(scope.actor, task.role),
        isForCustomer: isCustomerRole(task.role),
      };
    }),
  );
};

const changes: Source = async (query) =>
  (await query.store.inboxReads.changes(query)).map((change) => {
    const { state, author, executor = author, effectiveness } = change;
    const work = {
      ...platformEntry('change', change, query.locale),
      owner: executor.id,
      permission: 'change.write',
    } as const;
    if (effectiveness) return { ...work, action: 'evaluate', dueAt: effectiveness.dueAt, recurs: true };
    if (state === 'open') return { ...work, action: 'submit' };
    return { ...work, action: state === 'verifying' ? 'verify' : 'carry-out' };
  });

const articles: Source = async ({ store, scope, customer, through, locale }) =>
  (customer ? [] : await store.inboxReads.articles(scope.tenant, through)).map((article) => ({
    ...platformEntry('article', article, locale),
    action: 'review',
    permission: 'article.publish',
    ...(article.state !== 'in-review' && { owner: article.owner, dueOn: article.reviewOn }),
  }));

const messages: Source = async ({ store, scope, customer, locale }) =>
  (customer ? [] : await store.inboxReads.messages(scope.tenant)).map(
    ({ no, subject, text, dueAt, reason }) => ({
      ...platformEntry(
        'message',
        {
          no,
          title: oneLine(
            (reason === 'maybeOutage' ? `${subject ?? ''} ${text}` : subject || text) ||
              lookupMessages(locale)('message'),
            120,
          ),
        },
        locale,
      ),
      action: reason === 'maybeOutage' ? 'judge' : 'triage',
      permission: 'inbound.triage',
      dueAt,
    }),
  );

const notices: Source = async (query) =>
  (query.customer ? await query.store.inboxReads.notices(query) : []).map((notice) => ({
    ...platformEntry('notice', { ...notice, title: inLocale(notice.title, query.locale) }, query.locale),
    action: 'acknowledge',
    permission: 'self-service.use',
    dueAt: notice.acknowledgeBy,
  }));

const credits: Source = async (query) =>
  (await query.store.inboxReads.disputedCredits(query)).map(
    ({ _id: part, contract: no, ticket: title, customer }) => ({
      ...platformEntry('credit', { no, title, customer }, query.locale),
      action: 'decide',
      permission: 'credit.write',
      part,
    }),
  );

const stalls: Source = async ({ store, scope, customer, locale }) =>
  (customer ? [] : await store.watchdog.reported(scope.tenant)).map((stall) => {
    const { name, problem, link } = stallText(stall, locale);
    return {
      ...platformEntry('stall', { no: name, title: problem, openedAt: stall.since }, locale),
      link,
      action: 'unblock',
      permission: 'system.read',
      part: `${stall.since}`,
    };
  });

const undelivered: Source = async (query) => {
  const { store, now, locale } = query;
  const found = await store.inboxReads.undelivered(query, now - undeliveredDays * dayMs);
  return found.map(({ ticket: no, customer, payload, state, createdAt: openedAt }) => {
    const title = payload.subject || inboxMessages(locale)('noRecipient', { no });
    return {
      ...platformEntry('undelivered', { no, title, customer: customer || undefined, openedAt }, locale),
      // Where the missing address is entered.
      ...(state === 'unreachable' && { link: customer ? `/customers/${customer}` : '/admin?tab=people' }),
      action: 'contact',
      permission: 'delivery.replay',
      part: `${customer}.${openedAt}`,
    };
  });
};

const forEverybody: [Action, Source][] = [
  ['ticket.read', ticketWork],
  ['approval.read', approvals],
  ['change.read', notices],
  ['upgrade.read', manualSteps],
];

const forStaff: [Action, Source][] = [
  ['ticket.read', mentions],
  ['command:updates', replyDrafts],
  ['migration.read', runs('migration')],
  ['upgrade.read', runs('upgrade')],
  ['change.read', changes],
  ['article.history', articles],
  ['inbound.read', messages],
  ['credit.read', credits],
  ['system.read', stalls],
  ['delivery.replay', undelivered],
];

export const platformWork = (query: WorkQuery): Promise<Work[]>[] =>
  [...forEverybody, ...(query.scope.customer === undefined ? forStaff : [])]
    .filter(([permission]) => may(query.scope, permission))
    .map(([, source]) => source(query));
