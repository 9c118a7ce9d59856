/** Creates and changes courses. */
import type { Scope } from '@perennial/domain/scope/rules';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import type { CourseUpdate, NewCourse } from '../model.ts';
import type { Course } from '../rules.ts';
import { openCauses } from './causes.ts';
import type { TrainingDeps } from './deps.ts';
import { requireKnown } from './references.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;

export const createCourse = async ({ store, now }: Deps, scope: Scope, given: NewCourse): Promise<Course> => {
  const { id, title, description, owner = scope.actor.id, documents = [] } = given;
  const { audience = { staff: false, customers: [], roles: [], people: [] } } = given;
  const { passMark = 80, validMonths = 12, minutes = 120, dueDays = 30 } = given;
  await requireKnown(store, scope, { owner, audience, documents });
  const first = { number: 1, by: scope.actor.id, at: now(), documents, retraining: false, causes: [] };
  return store.courses.create(
    scope,
    {
      id,
      title,
      description,
      owner,
      audience,
      passMark,
      validMonths,
      minutes,
      dueDays,
      versions: [first],
      openedAt: first.at,
    },
    'created',
  );
};

export const changeCourse = async (
  { store, now }: Deps,
  scope: Scope,
  id: string,
  { reason, documents, retraining, causes, ...fields }: CourseUpdate,
): Promise<Course | undefined> => {
  await requireKnown(store, scope, { ...fields, documents, causes });
  const open = await openCauses(store, scope);
  return store.courses.update(scope, id, (old) => {
    const taught = old.versions.at(-1)?.documents ?? [];
    const isUpdate = retraining !== undefined || causes !== undefined;
    const version = {
      number: old.versions.length + 1,
      by: scope.actor.id,
      at: now(),
      note: reason,
      documents: documents ?? taught,
      retraining: retraining === true,
      causes: causes ?? (isUpdate ? open.ofCourse(old) : []),
    };
    const isNew = isUpdate || version.documents.join() !== taught.join();
    const record: Course = Object.assign(
      { ...old },
      fields,
      isNew && { versions: [...old.versions, version] },
    );
    const changes = changesOf(old, record);
    return changes.length === 0 ? undefined : { record, action: 'changed', reason, changes };
  });
};
