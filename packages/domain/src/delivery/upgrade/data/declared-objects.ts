/** Checks the differences of the schema against `mayChange`, and drafts it. */
import type { MayChange } from '../../site-data/rules.ts';
import { type DataScope, declaresSchema, type Expectation, localNames } from './expectation.ts';
import { isNamed, matches, mergeNames } from './names.ts';
import { idOf, type ObjectDifference } from './object-differences.ts';
import type { DatabaseChanges } from './reading.ts';

const isIn = (patterns: readonly string[] | undefined, one: ObjectDifference): boolean =>
  patterns?.some((pattern) => matches(pattern, idOf(one))) ?? false;

/** Leaves out excluded objects, and what an application does to its volatile tables: creating, truncating and dropping them. */
export const comparedObjects = (
  { database, objects = [] }: DatabaseChanges,
  scope: DataScope,
): ObjectDifference[] => {
  const volatile = localNames(scope, scope.data?.volatile, database);
  const { excludedObjects } = scope.coverage;
  return objects.filter((one) => {
    if (isIn(excludedObjects, one) || excludedObjects.some((pattern) => matches(pattern, one.name)))
      return false;
    const isRoutine = one.change === 'lowered' || (one.isImplied && one.type !== 'column');
    return !(isRoutine && isNamed(volatile, one.parent ?? one.name));
  });
};

/** Servers print these from a parse tree. */
const parsedTypes = ['view', 'key', 'policy', 'rule'];

const isLost = ({ change }: ObjectDifference): boolean => change !== 'added' && change !== 'changed';

const isDeclared = (declared: MayChange, one: ObjectDifference): boolean => {
  if (isIn(declared.objects, one) || (!isLost(one) && isIn(declared.definitions, one))) return true;
  const { type, name, parent = name } = one;
  if (type === 'column' && isNamed(declared, parent, name.slice(parent.length + 1))) return true;
  return ['table', 'column', 'counter'].includes(type) && isNamed(declared, parent);
};

/**
 * `own` and `broken` fail even in a rehearsal. `access`: a grant or an event's state differs after a rollback, which
 * cannot repair that. `reworded`: a restored definition reads differently, perhaps only because the server rewrote it.
 * `unchecked`: nothing says which changes to expect.
 */
type Judgement =
  'own' | 'broken' | 'undeclared' | 'access' | 'reworded' | 'unchecked' | 'declared' | 'implied';

export const judgeObjects = (
  changes: DatabaseChanges,
  expectation: Expectation,
): Partial<Record<Judgement, ObjectDifference[]>> => {
  const { after, drafts, coverage } = expectation;
  const local = (names: MayChange): MayChange => localNames(expectation, names, changes.database);
  const [written, declared] = [local(expectation.written), local(expectation.declared)];
  const own = new Set(after === 'restore' ? [] : local({ objects: coverage.ownObjects }).objects);
  const isChecked = drafts !== undefined || declaresSchema(declared);
  const isDamaged = (one: ObjectDifference): boolean =>
    isLost(one) || (one.change === 'changed' && !isChecked);
  return Object.groupBy(comparedObjects(changes, expectation), (one): Judgement => {
    if (one.isAccess && after !== 'upgrade') return 'access';
    if (after === 'restore' && one.change === 'changed' && parsedTypes.includes(one.type)) return 'reworded';
    if (own.has(idOf(one)) && isDamaged(one) && !written.objects?.includes(idOf(one))) return 'own';
    if (one.change === 'broken' && !isIn(written.objects, one)) return 'broken';
    if (one.isImplied) return 'implied';
    // A person may release the hold early, which gives grants back.
    if (isDeclared(declared, one) || (one.isAccess && one.change === 'added')) return 'declared';
    return isChecked ? 'undeclared' : 'unchecked';
  });
};

/** Accounts have other names at each site. */
const patternOf = (one: ObjectDifference): string =>
  one.type === 'grant' ? idOf(one).replace(/^(.*) to .*$/, '$1 to *') : idOf(one);

export const objectDeclarationOf = (differences: readonly ObjectDifference[]): MayChange =>
  mergeNames(
    { objects: [] },
    ...differences.map((one) => ({ [isLost(one) ? 'objects' : 'definitions']: [patternOf(one)] })),
  );
