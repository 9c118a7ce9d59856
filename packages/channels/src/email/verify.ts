/** Decides whether a mail really comes from the domain of its From address. */

import { Resolver } from 'node:dns/promises';
import { mailDomainOf } from '@perennial/domain/desk/inbound/mail-domain';
import { first, type Headers } from './headers.ts';
import { messageBytes } from './mime.ts';
import type { Mail } from './read.ts';

export type ResolveTxt = (name: string) => Promise<string[][]>;

export type VerifyOptions = {
  /** The names of the receiving servers whose Authentication-Results are believed. */
  trustedServers: readonly string[];
  resolveTxt: ResolveTxt;
  /** For all DNS look-ups of one mail. Default 1500. */
  timeoutMs?: number;
};

/** Microsoft 365 leaves its name out of the header. */
const unnamedServer = 'unnamed';
/** Stands for all of NetEase's receiving servers. */
const neteaseServers = 'netease';

const maxSignatures = 10;

const isAligned = (a: string, b: string): boolean =>
  a.includes('.') && b.includes('.') && (a === b || a.endsWith(`.${b}`) || b.endsWith(`.${a}`));

/** Comments and quoted strings can hold the sender's own text, such as `; dmarc=pass`. */
export const withoutComments = (header: string): string => {
  let [kept, depth] = ['', 0];
  for (const [token] of header.matchAll(/"(?:[^"\\]|\\.)*"|\\.|[()]|[^()"\\]+/g)) {
    if (token === '(' || token === ')') depth = Math.max(0, depth + (token === '(' ? 1 : -1));
    else if (depth === 0) kept += token.startsWith('"') ? token.replace(/[^\w.@-]/g, '') : token;
  }
  return kept.toLowerCase();
};

const identityOf: Record<string, RegExp> = {
  dmarc: /\sheader\.from=(\S+)/,
  dkim: /\sheader\.[di]=(\S+)/,
  spf: /\ssmtp\.(?:mailfrom|mail)=(\S+)/,
};

const resultsOf = (header: string): string[] =>
  withoutComments(header)
    .split(';')
    .map((result) => result.trim());

/** NetEase's receiving servers have short names that vary, such as `mx41` or `zwqz-mx-mta-g2-2`. */
const isNeteaseMx = (name: string): boolean => /^[\w-]+$/.test(name) && name.includes('mx');

/** NetEase folds the header at a fixed width, also inside a word, and starts each further line with a tab. */
const neteaseResults = (headers: Headers, trusted: readonly string[]): string[] | undefined => {
  const header = first(headers, 'authentication-results').replaceAll('\t', '');
  const results = resultsOf(header);
  const [server = ''] = results;
  if (!isNeteaseMx(server)) return undefined;
  // Other mail servers with such a name fold between words, and write `smtp.mailfrom`.
  if (trusted.includes(server)) return header.includes('smtp.mail=') ? results : undefined;
  // Mail between NetEase's own users passes no receiving server, so its sender may have written the header.
  const receivedBy = [...first(headers, 'received').matchAll(/\bby\s+(\S+)/g)].at(-1)?.[1];
  return trusted.includes(neteaseServers) && isNeteaseMx(receivedBy ?? server) ? results : undefined;
};

/** RFC 8601. Only the topmost header of a trusted server counts: the sender may have written those below it. */
const serverVouches = ({ headers, from }: Mail, trusted: readonly string[]): boolean => {
  const isTrusted = ([server = '']: string[]): boolean => {
    const name = server.includes('=') ? unnamedServer : (server.split(/\s/)[0] ?? '');
    return name !== neteaseServers && trusted.includes(name);
  };
  const results =
    neteaseResults(headers, trusted) ?? headers.get('authentication-results')?.map(resultsOf).find(isTrusted);
  if (!results || results.some((result) => /^dmarc\s*=\s*fail/.test(result))) return false;
  return results.some((result) => {
    const method = /^(dmarc|dkim|spf)\s*=\s*pass\b/.exec(result)?.[1];
    if (method === undefined) return false;
    const identity = identityOf[method]?.exec(result)?.[1];
    return identity === undefined
      ? method === 'dmarc'
      : isAligned(mailDomainOf(identity), mailDomainOf(from.address));
  });
};

const isSigned = async (
  raw: Uint8Array,
  { headers, from }: Mail,
  options: VerifyOptions,
): Promise<boolean> => {
  const domain = mailDomainOf(from.address);
  const signatures = headers.get('dkim-signature') ?? [];
  const signers = signatures.map((header) =>
    mailDomainOf(/(?:^|;)\s*d\s*=\s*([^;\s]+)/.exec(header)?.[1] ?? ''),
  );
  if (signatures.length > maxSignatures || !signers.some((signer) => isAligned(signer, domain))) return false;
  // Loaded on first use: it is large, and most installations trust their server's header instead.
  const { dkimVerify } = await import('mailauth/lib/dkim/verify.js');
  const deadline = Promise.withResolvers<string[][]>();
  const timer = setTimeout(() => deadline.resolve([]), options.timeoutMs ?? 1_500);
  try {
    const resolver = (name: string) => Promise.race([options.resolveTxt(name), deadline.promise]);
    const { results } = await dkimVerify(messageBytes(raw), { resolver });
    // With `l=`, anybody can append text to a signed mail.
    return results.some(
      (one) =>
        one.status.result === 'pass' &&
        !one.status.underSized &&
        isAligned(mailDomainOf(one.signingDomain ?? ''), domain),
    );
  } finally {
    clearTimeout(timer);
  }
};

export const isVerified = async (raw: Uint8Array, mail: Mail, options: VerifyOptions): Promise<boolean> =>
  mail.oneAuthor && (serverVouches(mail, options.trustedServers) || (await isSigned(raw, mail, options)));

/** Remembers answers and failures for a minute, so that a backlog does not wait for an absent DNS server once per mail. */
export const systemDns = (): ResolveTxt => {
  const resolver = new Resolver({ timeout: 700, tries: 2 });
  const cache = new Map<string, Promise<string[][]>>();
  let since = 0;
  return (name) => {
    if (cache.size >= 1_000 || Date.now() - since > 60_000) {
      cache.clear();
      since = Date.now();
    }
    const answer = cache.get(name) ?? resolver.resolveTxt(name);
    cache.set(name, answer);
    return answer;
  };
};
