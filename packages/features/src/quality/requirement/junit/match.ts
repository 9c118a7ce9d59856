/** Finds the uploaded cases of each JUnit test. */
import type {
  RequirementSpec,
  RequirementTest,
  VendorResult,
} from '@perennial/domain/quality/requirement/rules';
import type { TestReport } from '../records.ts';
import { folded } from '../rules/key.ts';
import type { EvidenceState, TestCase } from './rules.ts';

type Entry = { report: TestReport; testCase: TestCase; path: string };

export type MatchedTest = {
  spec: RequirementSpec;
  test: Extract<RequirementTest, { kind: 'junit' }>;
  state: EvidenceState;
  cases: TestCase[];
  results: VendorResult[];
};

const fullName = ({ group, name }: TestCase): string => (group ? `${group}.${name}` : name);

/** One spelling for `tests/a.py::B::c`, `a.B#c`, `a.B$C` and `a > b`, with a dot before each part. */
const pathOf = (name: string): string =>
  `.${name.replaceAll(/\.py(?=::|$)/g, '').replaceAll(/::| > |[#$/\\]/g, '.')}`;

/** What may follow a whole name: its next part, parameters or a tag. */
const nameEnd = /^(?:$|[.[({]| [[(@])/;

/** A pattern matches whole parts of a name, so `test_trace` matches `test_trace[1]` but not `test_trace_back`. */
const matcherOf = (pattern: string): ((path: string) => boolean) => {
  const pieces = pathOf(pattern.replace(/\(\)$/, '')).split('*');
  const last = pieces.pop() ?? '';
  return (path) => {
    let from = 0;
    for (const piece of pieces) {
      const at = path.indexOf(piece, from);
      if (at === -1) return false;
      from = at + piece.length;
    }
    for (let at = path.indexOf(last, from); at !== -1; at = path.indexOf(last, at + 1))
      if (nameEnd.test(path.slice(at + last.length))) return true;
    return false;
  };
};

export const countCases = (cases: TestCase[]): VendorResult['cases'] => {
  const counts = { passed: 0, failed: 0, skipped: 0 };
  for (const { outcome } of cases) counts[outcome]++;
  return counts;
};

const verdictOf = (cases: TestCase[]): VendorResult['verdict'] => {
  const { failed, skipped } = countCases(cases);
  return failed > 0 ? 'failed' : skipped > 0 ? 'inconclusive' : 'passed';
};

const casesOf = (entries: Entry[]): TestCase[] => entries.map(({ testCase }) => testCase);

const stateOf = (results: VendorResult[]): EvidenceState => {
  const last = results.at(-1)?.verdict ?? 'missing';
  return last === 'passed' && results.some(({ verdict }) => verdict !== 'passed') ? 'retested' : last;
};

const maxNamedCases = 10;

export const notPassed = (cases: TestCase[]): string[] =>
  cases
    .filter(({ outcome }) => outcome !== 'passed')
    .slice(0, maxNamedCases)
    .map(fullName);

/** A test whose `case` is a key also has the cases that name this key. `reports` are oldest first. */
export const matchTests = (specs: RequirementSpec[], reports: TestReport[]): MatchedTest[] => {
  const entries = reports.flatMap((report) =>
    report.cases.map((testCase) => ({
      report,
      testCase,
      path: pathOf(fullName(testCase)),
      keys: testCase.keys?.map(folded),
    })),
  );
  return specs.flatMap((spec) =>
    spec.tests.flatMap((test) => {
      if (test.kind !== 'junit') return [];
      const [matches, key] = [matcherOf(test.case), folded(test.case)];
      const found = entries.filter(({ path, keys }) => keys?.includes(key) || matches(path));
      // Only a later result of the same case supersedes a failure. A file that omits the case does not.
      const newest = new Map<string, Entry[]>();
      const results = [...Map.groupBy(found, ({ report }) => report)].map(
        ([{ file, uploadedBy, openedAt }, some]): VendorResult => {
          for (const [path, same] of Map.groupBy(some, (entry) => entry.path)) newest.set(path, same);
          const cases = casesOf([...newest.values()].flat());
          return {
            requirement: spec.key,
            test: test.id,
            verdict: verdictOf(cases),
            cases: countCases(cases),
            notPassed: notPassed(cases),
            file,
            uploadedBy,
            uploadedAt: openedAt,
          };
        },
      );
      return { spec, test, state: stateOf(results), cases: casesOf(found), results };
    }),
  );
};

type Uncounted = { key: string; cause: 'unknown' | 'unlinked'; case: string };

/** The keys that cases name, although no such requirement is in force, or none of its tests matches the case. */
export const uncountedKeys = (
  specs: RequirementSpec[],
  matched: MatchedTest[],
  reports: TestReport[],
): Uncounted[] => {
  const counted = new Map(specs.map(({ key }) => [folded(key), new Set<TestCase>()]));
  for (const { spec, cases } of matched) for (const one of cases) counted.get(folded(spec.key))?.add(one);
  const found = new Map<string, Uncounted>();
  for (const one of reports.flatMap(({ cases }) => cases))
    for (const key of one.keys ?? []) {
      const cases = counted.get(folded(key));
      if (!cases?.has(one))
        found.set(key, { key, cause: cases ? 'unlinked' : 'unknown', case: fullName(one) });
    }
  return [...found.values()];
};
