/** Combines what a person wrote with the stored requirement. */
import { isDeepStrictEqual } from 'node:util';
import type {
  Bilingual,
  RequirementSpec,
  RequirementTest,
} from '@perennial/domain/quality/requirement/rules';
import type { RequirementInput, TestInput } from '../model.ts';

export type TestKind = RequirementTest['kind'];

/** A file in one language must not erase the translation of a text that it leaves unchanged. */
export const keepTranslation = (given: Bilingual, old: Bilingual | undefined): Bilingual =>
  old && given.zh === given.en && (given.zh === old.zh || given.en === old.en) ? old : given;

const isSameText = (given: Bilingual | undefined, old: Bilingual): boolean =>
  given !== undefined && isDeepStrictEqual(keepTranslation(given, old), old);

const hasSameAction = (given: TestInput, old: RequirementTest): boolean => {
  if (given.kind === 'manual') return old.kind === 'manual' && isSameText(given.instruction, old.instruction);
  if (given.kind === 'junit') return old.kind === 'junit' && given.case === old.case;
  return old.kind === 'probe' && isDeepStrictEqual(given.probe, old.probe);
};

/** How a test finds the stored one that it updates, best match first. */
const matchers: ((given: TestInput, old: RequirementTest) => boolean)[] = [
  (given, old) => given.id === old.id,
  (given, old) => !given.id && hasSameAction(given, old),
  (given, old) => !given.id && isSameText(given.expected, old.expected),
  (given) => !given.id,
];

const pairTests = (given: TestInput[], stored: RequirementTest[]): Map<TestInput, RequirementTest> => {
  const pairs = new Map<TestInput, RequirementTest>();
  const free = new Set(stored);
  for (const matches of matchers)
    for (const test of given) {
      const old = !pairs.has(test) && [...free].find((one) => one.kind === test.kind && matches(test, one));
      if (!old) continue;
      pairs.set(test, old);
      free.delete(old);
    }
  return pairs;
};

/** `assumesWrites`: a manual test did not say whether it changes data, and is taken to do so. */
type Merged = { spec: RequirementSpec; keptTests: RequirementTest[]; assumesWrites: boolean };

/** Omitted fields keep their values. So does a stored test that `tests` omits, unless its kind is in `replaces`. */
export const mergeRequirement = (
  given: RequirementInput,
  old: RequirementSpec | undefined,
  replaces: readonly TestKind[],
): Merged => {
  const title = keepTranslation(given.title, old?.title);
  const [written, stored] = [given.tests ?? [], old?.tests ?? []];
  const pairs = pairTests(written, stored);
  const ids = new Set([...written, ...stored].map(({ id }) => id));
  const newId = (kind: TestKind): string => {
    let n = 1;
    while (ids.has(`${kind}-${n}`)) n++;
    ids.add(`${kind}-${n}`);
    return `${kind}-${n}`;
  };
  let assumesWrites = false;
  const tests = written.map((test): RequirementTest => {
    const before = pairs.get(test);
    const same = before && hasSameAction(test, before) ? before : undefined;
    const id = test.id ?? before?.id ?? newId(test.kind);
    const expected = test.expected
      ? keepTranslation(test.expected, before?.expected)
      : (same?.expected ?? title);
    const writes = test.writes ?? same?.writes;
    if (test.kind !== 'manual') return { ...test, id, expected, writes };
    assumesWrites ||= writes === undefined;
    const manual = before?.kind === 'manual' ? before : undefined;
    const role = test.role ?? manual?.role ?? (given.customer ? 'customer' : 'engineer');
    const instruction = keepTranslation(test.instruction, manual?.instruction);
    return { kind: 'manual', id, expected, role, instruction, writes: writes ?? true };
  });
  const updated = new Set(pairs.values());
  const keptTests = stored.filter(
    (test) => !updated.has(test) && !(given.tests && replaces.includes(test.kind)),
  );
  for (const test of keptTests) tests.splice(stored.indexOf(test), 0, test);
  const spec: RequirementSpec = {
    key: old?.key ?? given.key,
    customer: given.customer,
    title,
    module: given.module,
    risk: given.risk,
    tables: given.tables ?? old?.tables ?? [],
    interfaces: given.interfaces ?? old?.interfaces ?? [],
    customizations: given.customizations ?? old?.customizations ?? [],
    regulation: given.regulation === null ? undefined : (given.regulation ?? old?.regulation),
    tests,
  };
  // Drops undefined members, as the store does.
  return { spec: JSON.parse(JSON.stringify(spec)), keptTests, assumesWrites };
};
