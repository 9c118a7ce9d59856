/** What people do with a revalidation. */

import { DomainError, invalidField } from '@perennial/domain/errors';
import { personalKeyOf } from '@perennial/domain/platform/access/personal';
import type { Person } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { RecordAction } from '@perennial/feature-kit/record/actions';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import type { UseCaseDeps } from '../../../deps.ts';
import { findPerson } from '../../../platform/people/actions/name-of.ts';
import type { Store } from '../../../store.ts';
import { noBody, outcomeBody, submitBody } from '../model.ts';
import { currentPack } from '../queries/pack.ts';
import { hasConnection, installedSince } from '../queries/status.ts';
import { deviationNo, repeatableTests } from '../rules/pack.ts';
import type { Revalidation } from '../rules.ts';
import { submission } from './submit.ts';

export type StepDeps = Pick<UseCaseDeps, 'store' | 'now'>;
export type Step<Body extends z.ZodType> = RecordAction<Revalidation, z.output<Body>>;

/** A pack names who did what, so neither a bare key nor the vendor's key for a customer's user will do. */
export const personOf = async (store: Store, scope: Scope): Promise<Person> => {
  const person = await findPerson(store, scope, scope.actor.id);
  if (scope.customer !== undefined) personalKeyOf(scope);
  if (!person) throw new DomainError('auth.forbidden', msg('revalidation.personRequired'));
  return { id: person.id, name: person.name };
};

export const requireInstalled = async (store: Store, record: Revalidation): Promise<void> => {
  const { siteName: site, version } = record;
  if ((await installedSince(store, record)) === undefined)
    throw new DomainError('record.illegalTransition', msg('revalidation.notInstalled', { site, version }));
};

/** A signed edition never changes, so more work starts the next one. */
export const edited = (old: Revalidation, editedAt: number): Revalidation =>
  old.state === 'signed'
    ? { ...old, editedAt, state: 'open', remark: undefined, notifiedAt: undefined }
    : { ...old, editedAt };

export const outcomeStep = ({ store, now }: StepDeps): Step<typeof outcomeBody> => ({
  name: 'outcomes',
  summary: 'Record the outcome of deviations',
  description: 'It changes no test’s result.',
  body: outcomeBody,
  async apply(old, { deviations, outcome: text }, scope) {
    const by = await personOf(store, scope);
    const { pack } = await currentPack(store, old);
    const named = deviations.map((name, i) => {
      const found = pack.deviations.find(
        (one, n) => one.id === name || deviationNo(one, n) === name.toUpperCase(),
      );
      if (!found)
        throw invalidField(
          `/deviations/${i}`,
          'unknown',
          msg('revalidation.noDeviation', { no: old.no, name }),
        );
      return found;
    });
    const added = [...new Set(named)]
      .filter(({ outcomes }) => outcomes.at(-1)?.text !== text)
      .map(({ id: deviation }) => ({ deviation, text, by, at: now() }));
    const record =
      added.length === 0 ? old : { ...edited(old, now()), outcomes: [...old.outcomes, ...added] };
    return { record, action: 'outcome-recorded', reason: text };
  },
});

export const repeatStep = ({ store, now }: StepDeps): Step<typeof noBody> => ({
  name: 'repeat',
  summary: 'Run the probes that have not passed again',
  description: 'A worker runs those that do not write. Their earlier results stay in the pack.',
  body: noBody,
  async apply(old) {
    await requireInstalled(store, old);
    if (!(await hasConnection(store, old)))
      throw new DomainError(
        'record.illegalTransition',
        msg('revalidation.noConnection', { site: old.siteName }),
      );
    if (repeatableTests((await currentPack(store, old)).pack).length === 0)
      throw new DomainError('record.illegalTransition', msg('revalidation.nothingToRepeat', { no: old.no }));
    const record = old.repeatAt === undefined ? { ...edited(old, now()), repeatAt: now() } : old;
    return { record, action: 'repeat-requested' };
  },
});

export const submitStep = ({ store, now }: StepDeps): Step<typeof submitBody> => ({
  name: 'submit',
  summary: 'Submit a pack for the customer’s signature',
  description: 'Every deviation needs an outcome. The conclusion follows from the results.',
  body: submitBody,
  apply: async (old, { remark: text }, scope) =>
    submission(
      store,
      old,
      text === undefined ? undefined : { text, by: await personOf(store, scope), at: now() },
    ),
});
