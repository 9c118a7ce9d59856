import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { DomainError } from '@perennial/domain/errors';
import { type Diagnosis, diagnosisLimits as limits } from '@perennial/domain/prevention/diagnosis/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { atOwnSites } from '../../core/reach.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';

export const diagnosisRepository = ({ rows, transact, now }: StoreContext) => {
  const scoped = ({ tenant, customer }: Scope) => ({ tenant, ...(customer !== undefined && { customer }) });
  const one = (scope: Scope, id: string) => ({
    _id: `${scope.tenant}/${id}`,
    ...scoped(scope),
    ...atOwnSites(scope, 'diagnosis.site'),
  });

  const save = async (
    session: Session,
    scope: Scope,
    diagnosis: Diagnosis,
    action: string,
  ): Promise<Diagnosis> => {
    const { tenant, customer, id, inbound } = diagnosis;
    const expiry = inbound ? {} : { expiresAt: new Date(Date.now() + limits.keepDays * 24 * hourMs) };
    const row = { tenant, customer, ...expiry, diagnosis };
    await rows.diagnoses.replaceOne({ _id: `${tenant}/${id}` }, row, { upsert: true, session });
    const event = {
      type: 'diagnosis',
      id,
      customer,
      action: `diagnosis.${action}`,
      at: now(),
      record: diagnosis,
    };
    await appendAudit(rows, session, [entryOf(scope, event)]);
    return diagnosis;
  };

  const runFor = (
    { id, at, site, module }: Diagnosis,
    recent: Diagnosis[],
  ): NonNullable<Diagnosis['run']> => {
    const atSite = recent.filter((other) => other.site === site && other.run);
    const shared = atSite.find(
      ({ module: its, run, result }) =>
        its === module && run && at - run.at < (result ? limits.shareMs : limits.timeoutMs),
    );
    if (shared?.run) return shared.run;
    if (new Set(atSite.map(({ run }) => run?.id)).size < limits.runsPerSiteHour) return { id, at };
    throw new DomainError('limit.rate', msg('diagnosis.siteLimit', { max: limits.runsPerSiteHour }), {
      retryAfterS: 300,
    });
  };

  return {
    /**
     * With `hasChecks`, gives it a recent run of the same site and module, or a new one. Returns the first one with this id.
     * @throws DomainError `limit.rate`
     */
    start: (scope: Scope, draft: Diagnosis, hasChecks: boolean): Promise<Diagnosis> =>
      transact(async (session) => {
        const { tenant, customer, id, by, at } = draft;
        const first = await rows.diagnoses.findOne(one(scope, id), { session });
        if (first) return first.diagnosis;
        // Concurrent starts conflict on this row, so that each sees the other's run.
        await rows.counters.updateOne(
          { _id: `${tenant}/diagnoses/${customer}.lock` },
          { $inc: { value: 1 } },
          { upsert: true, session },
        );
        const found = rows.diagnoses.find(
          { tenant, customer, 'diagnosis.at': { $gt: at - hourMs } },
          { session },
        );
        const recent = (await found.toArray()).map(({ diagnosis }) => diagnosis);
        if (recent.filter((other) => other.by === by).length >= limits.perUserHour)
          throw new DomainError('limit.rate', msg('diagnosis.userLimit', { max: limits.perUserHour }), {
            retryAfterS: 300,
          });
        return save(session, scope, hasChecks ? { ...draft, run: runFor(draft, recent) } : draft, 'started');
      }),
    get: async (scope: Scope, id: string): Promise<Diagnosis | undefined> =>
      (await rows.diagnoses.findOne(one(scope, id)))?.diagnosis,
    /** The caller's ten newest. */
    own: async (scope: Scope): Promise<Diagnosis[]> =>
      (
        await rows.diagnoses
          .find({ ...scoped(scope), 'diagnosis.by': scope.actor.id })
          .sort({ 'diagnosis.at': -1 })
          .limit(10)
          .toArray()
      ).map(({ diagnosis }) => diagnosis),
    /** The one that this inbound message was sent for. */
    ofInbound: async (scope: Scope, inbound: string): Promise<Diagnosis | undefined> =>
      (await rows.diagnoses.findOne({ ...scoped(scope), 'diagnosis.inbound': inbound }))?.diagnosis,
    /** Sets the fields that it does not have yet. */
    complete: (
      scope: Scope,
      given: Diagnosis,
      fields: Pick<Diagnosis, 'result' | 'inbound' | 'ticket'>,
    ): Promise<Diagnosis> =>
      transact(async (session) => {
        const old = (await rows.diagnoses.findOne(one(scope, given.id), { session }))?.diagnosis ?? given;
        if (Object.keys(fields).every((name) => name in old)) return old;
        return save(session, scope, { ...fields, ...old }, fields.result ? 'checked' : 'reported');
      }),
  };
};
