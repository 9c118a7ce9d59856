/** What Temporal UI can be searched by. Nothing personal stands in an attribute. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Connection, isGrpcServiceError } from '@temporalio/client';
import { defineSearchAttributeKey } from '@temporalio/common';

const keyword = (name: string) => defineSearchAttributeKey(name, 'KEYWORD');
/** Sent as a list of one, which a server accepts for both types. Set-up may therefore create it as either. */
const keywordOrList = (name: string) => defineSearchAttributeKey(name, 'KEYWORD_LIST');
const datetime = (name: string) => defineSearchAttributeKey(name, 'DATETIME');

export const searchAttributes = {
  tenant: keyword('Tenant'),
  kind: keyword('Kind'),
  phase: keyword('Phase'),
  slaState: keyword('SlaState'),
  priority: keywordOrList('Priority'),
  assignee: keyword('Assignee'),
  customer: keyword('Customer'),
  site: keyword('Site'),
  module: keywordOrList('Module'),
  release: keywordOrList('Release'),
  nextDeadline: datetime('NextDeadline'),
  slaDueAt: datetime('SlaDueAt'),
};

type Key = (typeof searchAttributes)[keyof typeof searchAttributes];
const keys: Key[] = Object.values(searchAttributes);

/** Values of the server's enum `IndexedValueType`. */
const wireType = { KEYWORD: 2, DATETIME: 6, KEYWORD_LIST: 7 } as const;
const [invalidArgument, permissionDenied, unimplemented] = [3, 7, 12];

const hasCode = (e: unknown, ...codes: number[]): boolean => isGrpcServiceError(e) && codes.includes(e.code);
const isKeyword = ({ type }: Key): boolean => type !== 'DATETIME';
const preferredType = (key: Key): number => (isKeyword(key) ? wireType.KEYWORD : wireType.DATETIME);
const withRemedy = (message: string, remedy: string): Error => Object.assign(new Error(message), { remedy });

/** Needs only a client's privileges: the server refuses a query that names an unknown attribute. */
const areUsable = (connection: Connection, namespace: string, some: Key[]): Promise<boolean> =>
  connection.workflowService
    // `Release` is a keyword of the query language, so names are quoted.
    .countWorkflowExecutions({
      namespace,
      query: some.map(({ name }) => `\`${name}\` IS NULL`).join(' AND '),
    })
    .then(
      () => true,
      (e: unknown) => (hasCode(e, invalidArgument) ? false : Promise.reject(e)),
    );

/** Returns whether it added any. */
const addMissing = async ({ operatorService }: Connection, namespace: string): Promise<boolean> => {
  const existing = (await operatorService.listSearchAttributes({ namespace })).customAttributes ?? {};
  for (const key of keys)
    if (![undefined, preferredType(key), wireType[key.type]].includes(existing[key.name]))
      throw withRemedy(
        `The search attribute ${key.name} exists in the namespace ${namespace} with another type`,
        'remove it, or give Perennial a namespace of its own',
      );
  const missing = keys.filter(({ name }) => existing[name] === undefined);
  if (missing.length === 0) return false;
  const types = Object.fromEntries(missing.map((key) => [key.name, preferredType(key)]));
  // SQL visibility has ten Keyword columns and three KeywordList columns. A refused request adds nothing.
  const movable = missing.filter(({ type }) => type === 'KEYWORD_LIST');
  for (;;) {
    try {
      await operatorService.addSearchAttributes({ namespace, searchAttributes: types });
      return true;
    } catch (e) {
      if (!isGrpcServiceError(e) || !/cannot have more than/i.test(e.details)) throw e;
      const next = movable.pop();
      if (next) types[next.name] = wireType.KEYWORD_LIST;
      else {
        const foreign = Object.keys(existing).filter((name) => !keys.some((key) => key.name === name));
        throw withRemedy(
          `The namespace ${namespace} has no room for Perennial's search attributes beside ${foreign.sort().join(', ')}`,
          'give Perennial a namespace of its own, or remove some with `temporal operator search-attribute remove`',
        );
      }
    }
  }
};

/** For Temporal Cloud and restricted accounts, where somebody else has to add them. */
const requireExisting = async (connection: Connection, namespace: string): Promise<void> => {
  const flags: string[] = [];
  for (const key of keys)
    if (!(await areUsable(connection, namespace, [key])))
      flags.push(`--search-attribute ${key.name}=${isKeyword(key) ? 'Keyword' : 'Datetime'}`);
  if (flags.length > 0)
    throw withRemedy(
      `The namespace ${namespace} lacks ${flags.length} search attributes, and Temporal does not let this account add them`,
      `have an administrator add them, then run \`perennial setup\` again. On Temporal Cloud: tcld namespace search-attributes add --namespace ${namespace} ${flags.join(' ')}`,
    );
};

/**
 * Creates what is missing in the namespace and waits until it can be used; repeating it changes nothing.
 * @throws Error with a `remedy` if an attribute has another type, has no room, or may not be added.
 */
export const ensureSearchAttributes = async (connection: Connection, namespace: string): Promise<void> => {
  try {
    if (!(await addMissing(connection, namespace))) return;
  } catch (e) {
    if (!hasCode(e, permissionDenied, unimplemented)) throw e;
    return requireExisting(connection, namespace);
  }
  // The server starts to use new attributes some seconds after it has stored them.
  for (const until = Date.now() + 60_000; !(await areUsable(connection, namespace, keys)); await sleep(200))
    if (Date.now() > until)
      throw withRemedy(
        `The new search attributes of the namespace ${namespace} were not usable within 60 s`,
        'run `perennial setup` again',
      );
};
