/** Jobs that the product does in one way. Each entry recognises another way, and names the one to use. */

type RetiredWay = {
  /** Matched against the source, without its comments. */
  pattern: RegExp;
  /** Paths that may match: the mechanism itself, and files that it cannot serve. */
  allowed: RegExp[];
  rule: string;
};

const formatter = /^packages\/messages\/src\/format\//;

const retiredWays: RetiredWay[] = [
  {
    pattern: /\bchannel\.deliver\(|\]\.deliver\(/,
    allowed: [
      /^packages\/channels\//,
      /^services\/notification\/src\/dispatch\/dispatch\.ts$/,
      // It pages staff who have just been chosen.
      /^packages\/features\/src\/desk\/paging\/actions\/send\.ts$/,
    ],
    rule: 'queue a delivery with notify(), so that its reader is tested when it is sent',
  },
  {
    pattern: /(?<!\/readers(\.ts)?'[\s\S]*)\brows\.(tickets|archive|events)\b/,
    allowed: [
      /^packages\/store\/src\/desk\/ticket\/(readers|flush|open|recover-opening|restamp)\.ts$/,
      // These work for the system or for staff.
      /^packages\/store\/src\/\w+\/(alert|archive-index|concession|contract|erasure|opening|oversight|recalculation|ticket-import|watchdog)\//,
      /^packages\/store\/src\/\w+\/(notification\/hold|run\/open-tickets|search\/(indexer|pending|vocabulary)|ticket\/(complete-records|count-guesses|same-outage))\.ts$/,
      /^packages\/features\/src\/platform\/retention\//,
      // These read the tickets that their callers have chosen.
      /^packages\/store\/src\/\w+\/(quarterly-report\/(facts|work-done)|search\/(documents|lessons))\.ts$/,
      /^packages\/features\/src\/\w+\/(annual-review\/queries\/what-if|inbox\/queries\/ticket-heads)\.ts$/,
      // These read no cancelled ticket, and only at a site or under a contract that the caller reads.
      /^packages\/store\/src\/delivery\/site\/context\.ts$/,
      /^packages\/features\/src\/\w+\/(contract-year\/queries\/reads|monitor\/queries\/repository)\.ts$/,
    ],
    rule: 'limit a query of tickets to its reader with @perennial/store/desk/ticket/readers',
  },
  {
    pattern: /\b(c|Response)\.json\(/,
    allowed: [
      /^packages\/service-kit\/src\/route\.ts$/,
      // These serve paths that are not in the OpenAPI document.
      /^(packages\/service-kit|services\/console)\/src\/app\.ts$/,
      /^services\/intake\/src\/pages\/widget\.ts$/,
      /^packages\/features\/src\/platform\/identity\/api\/demo\//,
    ],
    rule: 'return respond() of route(), which applies the response schema',
  },
  {
    pattern: /'Asia\/Shanghai'|T[\d:]+\+08:00`/,
    allowed: [
      formatter,
      /^packages\/domain\/src\/time\/china\.ts$/,
      // It translates 北京时间, which is that zone whatever the default is.
      /^packages\/features\/src\/customers\/register\/api\/cell-value\.ts$/,
    ],
    rule: 'use defaultTimeZone of @perennial/messages/format/zone',
  },
  {
    pattern: /Intl\.DateTimeFormat\(|\.toLocale(Date|Time)String\(|'sv(-SE)?'|\.replace\('T', ' '\)/,
    allowed: [
      formatter,
      // Workflow code has no time zone database.
      /^packages\/domain\/src\/platform\/flow\/display\/rules\.ts$/,
      // These write values for a database or a file, not for a reader.
      /^packages\/(connectors\/|domain\/src\/delivery\/migration\/)/,
      /^services\/reporting\/src\/quarterly-report\/table\.ts$/,
    ],
    rule: 'format a date with @perennial/messages/format/time',
  },
  {
    pattern: /style: 'currency'/,
    allowed: [formatter],
    rule: 'format an amount with @perennial/messages/format/money',
  },
  {
    pattern: /\/ (3_?600|86_?400)\) % (24|60)|\/ 60\) % 60/,
    allowed: [formatter, /^packages\/cli\/src\/commands\/ticket\/explain\.ts$/],
    rule: 'format a duration with @perennial/messages/format/duration',
  },
  {
    pattern: /=== '(en|zh-CN)' (\?|&&) [^,;{]*\b(name|title)Zh\b|\? ', ' : '、'/,
    allowed: [formatter, /^packages\/messages\/src\/plain\.ts$/],
    rule: 'choose or list names with @perennial/messages/format/name',
  },
  {
    pattern: /Math\.min\(.*(\b2 \*\* [a-z]|\bpause \* 2|2 \* pause)/,
    // Rules modules import nothing, and these are the rounds of a page, not retries.
    allowed: [/^packages\/domain\/src\/(time\/back-off|desk\/paging\/rules)\.ts$/],
    rule: 'pause before a retry with backOffMs of @perennial/domain/time/back-off',
  },
  {
    // The pattern of an SQL comment.
    pattern: /(?<!<!)--(\(\?=\\s|\[\^\\n|\.\*)/,
    allowed: [
      /^packages\/domain\/src\/platform\/sql\/lexer\.ts$/,
      // Its result is part of a site's stored fingerprint.
      /^packages\/connectors\/src\/upgrade\/data\/mysql-objects\.ts$/,
    ],
    rule: 'read SQL with lexSql or tokensOf of @perennial/domain/platform/sql',
  },
  {
    pattern: /\b(useInfiniteQuery|infiniteQueryOptions|infiniteQueryKey)\b/,
    allowed: [/^services\/console\/src\/web\/api\/paging\.ts$/],
    rule: 'read a list in pages with usePagedList, and show it with PagedList or DataTable',
  },
  {
    pattern: /\.watch(<[^(]*>)?\((\[|pipeline)|\bwake: \(\) => /,
    allowed: [
      /^packages\/(store\/src\/platform\/queue\/changes|service-kit\/src\/poll)\.ts$/,
      // A workflow's own event loop reads no queue.
      /^workflows\/definitions\//,
    ],
    rule: 'wake a loop by giving poll() the wakeUps of store.queues',
  },
  {
    pattern: /\bpostDynamicForm\(/,
    allowed: [
      // One call serves a table of steps.
      /web\/features\/\w+\/(approval|credit|field-work|migration|ticket|upgrade)\/queries\.ts$/,
      /web\/features\/\w+\/(change\/actions|customization\/page|field-work\/panel|problem\/step)\.tsx$/,
      // The fields, or the body's keys, come from data.
      /web\/features\/\w+\/(automation\/(definitions|rule-preview)|inbound\/(call|message))\.tsx$/,
      /web\/features\/\w+\/(customer\/people|launch\/mapping\/table-list|requirement\/row|retention\/settings)\.tsx$/,
    ],
    rule: 'send a form with postForm, and declare its fields as FieldOf the route',
  },
];

/** Test tools, benchmarks and demos may do a job in their own way. */
const isProduct = (path: string): boolean => !/^(test|examples|packages\/(testkit|devstack))\//.test(path);

const withoutComments = (source: string): string => source.replaceAll(/^\s*(\/\/|\/\*|\*).*$/gm, '');

export const retiredUses = (path: string, source: string): { what: string; rule: string }[] => {
  if (!isProduct(path)) return [];
  const code = withoutComments(source);
  return retiredWays.flatMap(({ pattern, allowed, rule }) => {
    const found = allowed.some((one) => one.test(path)) ? undefined : pattern.exec(code);
    return found ? { what: `has ${found[0]}`, rule } : [];
  });
};
