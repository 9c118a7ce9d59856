/** The background job of documents, courses and sessions. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Person } from '@perennial/domain/customers/register/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { dayAt, startOfDay } from '@perennial/domain/time/china';
import { dateAfter } from '@perennial/domain/time/duration';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { countRevision } from '../../document/actions/count.ts';
import { followDocument } from '../../document/actions/follow.ts';
import { type ControlledDocument, effectiveOf } from '../../document/rules.ts';
import { trainingMessages } from '../messages.ts';
import type { TrainingFacts } from '../rules/competence.ts';
import { notifyOfDuties, syncAssignments } from './assign.ts';
import { openCauses } from './causes.ts';
import type { TrainingDeps } from './deps.ts';
import { sendInvitations } from './invite.ts';

/** Weeks since 30 days before the periodic review. Negative until then. */
const reviewWeek = ({ reviewOn }: ControlledDocument, now: number): number =>
  reviewOn === undefined
    ? -1
    : Math.floor((now - startOfDay(dateAfter(reviewOn, { days: -30 }))) / (7 * dayMs));

const remindOwners = async (
  { store, now, consoleUrl }: TrainingDeps,
  scope: Scope,
  { documents, courses }: TrainingFacts<Person>,
): Promise<void> => {
  const { tenant } = scope;
  const causes = await openCauses(store, scope);
  type Item = { id: string; owner: string; title: string; path: string };
  const remind = async (
    { id, owner, title, path }: Item,
    why: 'review' | 'affected',
    key: string,
    value: string,
  ) =>
    store.deliveries.queue(
      notify({
        id: `document/${tenant}/${id}/${key}`,
        tenant,
        event: 'reminder',
        about: id,
        now: now(),
        to: await staffOrLeads(store, scope, [owner], 'document.read'),
        text: ({ locale }) => {
          const t = trainingMessages(locale);
          const words = { id, value, title: oneLine(title, 120), url: `${consoleUrl}${path}` };
          return { subject: t(`mail.${why}.subject`, words), text: t(`mail.${why}.text`, words) };
        },
      }),
    );
  for (const document of documents) {
    const { no: id, owner, reviewOn = dayAt(now()) } = document;
    const title = effectiveOf(document)?.content.title;
    if (title === undefined) continue;
    const item = { id, owner, title, path: `/documents/${id}` };
    const week = reviewWeek(document, now());
    if (week >= 0) await remind(item, 'review', `${reviewOn}/${week}`, reviewOn);
    for (const cause of causes.ofDocument(document)) await remind(item, 'affected', cause, cause);
  }
  for (const course of courses.filter(({ retired }) => !retired))
    for (const cause of causes.ofCourse(course))
      await remind({ ...course, path: `/training/courses/${course.id}` }, 'affected', cause, cause);
};

/** One record's or tenant's failure does not block the others. */
export const sweepTraining = async (deps: TrainingDeps & Pick<UseCaseDeps, 'logger'>): Promise<void> => {
  const { store, logger } = deps;
  const attempt = (tenant: string, id: string, work: (scope: Scope) => Promise<unknown>) =>
    work(vendorOf({ tenant, requestId: id })).catch((err: unknown) =>
      logger.warn({ err, tenant, id }, 'failed to update documents and training; will retry'),
    );
  const [documents, courses] = [await store.documents.allOpen(), await store.courses.allOpen()];
  for (const document of documents)
    await attempt(document.tenant, document.no, async (scope) =>
      countRevision(deps, scope, await followDocument(deps, scope, document)),
    );
  for (const session of await store.trainingSessions.allOpen())
    await attempt(session.tenant, session.no, (scope) => sendInvitations(deps, scope, session));
  for (const tenant of new Set([...documents, ...courses].map((one) => one.tenant)))
    await attempt(tenant, 'assignments', async (scope) => {
      const facts = await syncAssignments(deps, scope);
      await notifyOfDuties(deps, scope, facts);
      await remindOwners(deps, scope, facts);
    });
};
