/** Reads JUnit XML as pytest, Maven Surefire and vitest write it. */
import { type DomainError, invalidField } from '@perennial/domain/errors';
import { memberOf } from '@perennial/domain/input/salvage';
import { type Message, msg } from '@perennial/messages/message';
import { decodeText } from '@perennial/tabular/decode';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { junitLimits, type TestCase } from './rules.ts';

const parser = new XMLParser({
  ignoreAttributes: false,
  attributeNamePrefix: '@',
  ignoreDeclaration: true,
  ignorePiTags: true,
  parseTagValue: false,
  processEntities: false,
});

const refused = (message: Message): DomainError => invalidField('/file', 'junit', message);

const escapes: Record<string, string> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };

/** Decodes only XML's own escapes, because the parser's entity processing is off. */
const textOf = (value: unknown): string =>
  (typeof value === 'string' ? value : '')
    .replaceAll(
      /&(?:(lt|gt|amp|quot|apos)|#(\d{1,6}|x[\da-fA-F]{1,5}));/g,
      (_, name: string, code: string) => escapes[name] ?? String.fromCodePoint(Number(`0${code}`)),
    )
    .toWellFormed();

const attribute = (element: unknown, name: string): string => textOf(memberOf(element, `@${name}`));
const children = (element: unknown, ...names: string[]): unknown[] =>
  names.flatMap((name) => memberOf(element, name) ?? []);

const keysInProperties = (element: unknown): string[] =>
  children(element, 'properties')
    .flatMap((list) => children(list, 'property'))
    .filter((property) => /^req(?:uirement)?s?$/i.test(attribute(property, 'name')))
    .flatMap((property) =>
      (attribute(property, 'value') || textOf(memberOf(property, '#text'))).split(/[,;，；]/),
    )
    .flatMap((key) => key.trim() || []);

/** `@req:URS-012` or `[req:URS-012]` */
const tag = /(?<=[@[]req(?:uirement)?[:=])[\p{L}\p{N}._/-]+/giu;

/** A case that passed only when Surefire ran it again has still failed once. */
const failures = ['failure', 'error', 'flakyFailure', 'flakyError', 'rerunFailure', 'rerunError'];

const outcomeOf = (element: unknown): TestCase['outcome'] => {
  // Some tools write a status, such as `notrun`, in place of a child element.
  const status = attribute(element, 'status');
  if (children(element, ...failures).length > 0 || /^(?:fail|error)/i.test(status)) return 'failed';
  return children(element, 'skipped').length === 0 && /^(?:run|pass|passed|success|ok|)$/i.test(status)
    ? 'passed'
    : 'skipped';
};

/** Surefire's names for the failure of a whole class. */
const classFailures = ['executionError', 'initializationError'];

/** A failed hook is reported as a case that is named after its block, class or file. It fails the cases inside. */
const withHookFailures = (cases: TestCase[]): TestCase[] => {
  const failed = new Set(
    cases
      .filter(({ outcome }) => outcome === 'failed')
      .map(({ group, name }) => `${group}\0${name === group || classFailures.includes(name) ? '' : name}`),
  );
  return cases.map((one) => {
    const parts = one.name.split(' > ', 20);
    const isInside = parts.some((_, i) => failed.has(`${one.group}\0${parts.slice(0, i).join(' > ')}`));
    return isInside && one.outcome === 'passed' ? { ...one, outcome: 'failed' } : one;
  });
};

/** pytest's names are unique. It writes a failed run that it then repeated as an empty case of the same name. */
const withReruns = (cases: TestCase[]): TestCase[] =>
  [...Map.groupBy(cases, ({ group, name }) => `${group}\0${name}`).values()].flatMap((runs) =>
    runs.length === 1 ? runs : runs.slice(-1).map((last): TestCase => ({ ...last, outcome: 'failed' })),
  );

const maxKeysPerCase = 100;

const tooLarge = (name: string): DomainError =>
  refused(
    msg('requirement.reportTooLarge', {
      name,
      megabytes: junitLimits.megabytes,
      cases: junitLimits.casesPerFile,
    }),
  );

const casesIn = (suite: unknown, inherited: string[], file: string): TestCase[] => {
  const shared = [...inherited, ...keysInProperties(suite)];
  const own = children(suite, 'testcase').map((element): TestCase => {
    const [group, name] = [attribute(element, 'classname'), attribute(element, 'name')];
    const keys = [
      ...new Set([...shared, ...keysInProperties(element), ...(`${group} ${name}`.match(tag) ?? [])]),
    ];
    if (keys.length > maxKeysPerCase)
      throw refused(msg('requirement.tooManyKeys', { name: file, max: maxKeysPerCase }));
    const clipped = keys.map((key) => key.slice(0, 60).toWellFormed());
    return { group, name, outcome: outcomeOf(element), ...(keys.length > 0 && { keys: clipped }) };
  });
  const cases = [
    ...withHookFailures(attribute(suite, 'name') === 'pytest' ? withReruns(own) : own),
    ...children(suite, 'testsuite', 'testsuites').flatMap((inner) => casesIn(inner, shared, file)),
  ];
  // The totals themselves are unreliable: after a rerun, Surefire counts only the last run.
  const hasFailure =
    ['failures', 'errors'].some((name) => Number(attribute(suite, name)) > 0) ||
    children(suite, ...failures).length > 0;
  if (hasFailure && !cases.some(({ outcome }) => outcome === 'failed'))
    throw refused(msg('requirement.failureWithoutCase', { name: file }));
  return cases;
};

const parse = (bytes: Uint8Array, name: string): unknown => {
  const head = new TextDecoder().decode(bytes.subarray(0, 200));
  const text = decodeText(bytes, /^<\?xml[^>]*encoding=["'](?!utf)([\w-]+)["']/i.exec(head)?.[1]).trimStart();
  // A test's output may quote a DOCTYPE, so only the text before the root is searched.
  if (/<!DOCTYPE/i.test(text.slice(0, text.indexOf('<testsuite') + 1)))
    throw refused(msg('requirement.xmlDoctype', { name }));
  const checked = XMLValidator.validate(text);
  if (checked !== true)
    throw refused(
      msg('requirement.xmlDamaged', { name, detail: checked.err.msg.replaceAll(/\s+/g, ' ').slice(0, 200) }),
    );
  try {
    return parser.parse(text);
  } catch (error) {
    throw refused(msg('requirement.xmlDamaged', { name, detail: String(error).slice(0, 200) }));
  }
};

/** Returns every case, which may be none. @throws DomainError `request.invalid` */
export const readJunit = (bytes: Uint8Array, name: string): TestCase[] => {
  const maxBytes = junitLimits.megabytes * 1024 ** 2;
  if (bytes.length > maxBytes) throw tooLarge(name);
  const roots = children(parse(bytes, name), 'testsuites', 'testsuite');
  if (roots.length !== 1) throw refused(msg('requirement.notJunit', { name }));
  const cases = casesIn(roots[0], [], name);
  // The cases are stored as one document.
  if (cases.length > junitLimits.casesPerFile || Buffer.byteLength(JSON.stringify(cases)) > maxBytes)
    throw tooLarge(name);
  return cases;
};
