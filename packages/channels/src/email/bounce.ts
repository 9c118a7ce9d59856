/** Reads a report that a mail was not delivered: a DSN (RFC 3464), or the free text that many servers send instead. */
import { unescape as unescapeUrl } from 'node:querystring';
import { oneLine } from '@perennial/domain/text/rules';
import { hasNullSender } from './automatic.ts';
import { decodeHeader, first, idsIn } from './headers.ts';
import { contentOf, leavesOf, type Part, textOf } from './mime.ts';

export type Bounce = {
  recipient?: string;
  reason: string;
  /** False for a warning that the server is still trying. */
  final: boolean;
  /** From the returned headers, where the report has them. */
  returned: { delivery?: string; messageIds: string[]; subject: string };
};

const daemon = /^(mailer-?daemon|mail-?daemon|post_?master|microsoftexchange[\da-f]*)(@|$)/;
const failureSubject =
  /undeliver|not (be )?delivered|returned mail|failure notice|delivery (status|fail|has failed|report|notification|problem|delayed|error)|mail delivery|delayed mail|unzustellbar|退信|退回|未送达|无法(送达|投递|传递|发送)|未传递|(投递|发送|传递)(失败|延迟)|無法傳遞/i;
const delaySubject = /delay|warning|still being retried|延迟|延遲/i;

const field = (text: string, name: string): string =>
  new RegExp(`^[> \\t]{0,8}${name}:[ \\t]*(.*(?:\\r?\\n[ \\t]+\\S.*){0,9})`, 'im').exec(text)?.[1]?.trim() ??
  '';

const addressIn = (text: string): string | undefined =>
  /[\w.+=-]{1,64}@[a-z\d-]{1,63}(?:\.[a-z\d-]{1,63})+/i.exec(text)?.[0].toLowerCase();

const returnedHeaders = (root: Part, parts: Part[]): Bounce['returned'] => {
  const copies = parts.map((part) => contentOf(part).toString('latin1', 0, 65_536));
  const copy =
    copies.find((text) => /x-perennial-delivery:/i.test(text)) ??
    copies.find((text) => /message-id:/i.test(text)) ??
    '';
  const delivery = unescapeUrl(field(copy, 'X-Perennial-Delivery').split(/[\s<]/)[0] ?? '');
  const ids = [
    field(copy, 'Message-ID'),
    field(copy, 'References'),
    first(root.headers, 'in-reply-to'),
    first(root.headers, 'references'),
  ];
  return {
    ...(delivery ? { delivery } : {}),
    messageIds: ids.flatMap(idsIn),
    subject: decodeHeader(field(copy, 'Subject')),
  };
};

/** A report may cover several recipients; the worst result counts. Undefined if all of them got the mail. */
const fromStatus = (report: string): Omit<Bounce, 'returned'> | undefined => {
  const blocks = report.split(/\n\s*\n/);
  const withAction = (action: RegExp) => blocks.find((block) => action.test(field(block, 'Action')));
  const failed =
    withAction(/^fail/i) ??
    blocks.find((block) => !field(block, 'Action') && field(block, 'Status').startsWith('5'));
  const block = failed ?? withAction(/^delay/i);
  if (block === undefined) return undefined;
  const recipient =
    addressIn(field(block, 'Original-Recipient')) ?? addressIn(field(block, 'Final-Recipient'));
  const reason = field(block, 'Diagnostic-Code').replace(/^[\w-]+;\s*/, '') || field(block, 'Status');
  return { ...(recipient ? { recipient } : {}), reason: oneLine(reason, 500), final: failed !== undefined };
};

const fromText = (root: Part, subject: string, text: string): Omit<Bounce, 'returned'> => {
  const lines = text.split('\n').slice(0, 200);
  const reason =
    lines.find((line) => /\b[45]\d\d[ -]|\b[45]\.\d\.\d/.test(line)) ??
    lines.find((line) => /原因|reason/i.test(line));
  const named = lines
    .map(addressIn)
    .find(
      (address) =>
        address !== undefined && !daemon.test(address) && !first(root.headers, 'to').includes(address),
    );
  const recipient = addressIn(first(root.headers, 'x-failed-recipients')) ?? named;
  return {
    ...(recipient ? { recipient } : {}),
    reason: oneLine(reason ?? subject, 500),
    final: !delaySubject.test(subject),
  };
};

/** A bounce that a person forwards is an ordinary mail. */
export const readBounce = (
  root: Part,
  { from, subject, text }: { from: string; subject: string; text: string },
): Bounce | undefined => {
  const { headers } = root;
  const fromDaemon = daemon.test(from) || (from === '' && /mailer-daemon/i.test(first(headers, 'from')));
  const byProgram = fromDaemon || hasNullSender(headers) || headers.has('x-failed-recipients');
  if (!byProgram && root.type !== 'multipart/report') return undefined;
  const parts = leavesOf(root).filter(({ type }) => /^(text|message)\/|octet-stream/.test(type));
  const status = parts.find(({ type }) => /^message\/(global-)?delivery-status$/.test(type));
  const report = status ? textOf(status).slice(0, 65_536) : '';
  const said = fromStatus(report);
  if (said) return { ...said, reason: said.reason || subject, returned: returnedHeaders(root, parts) };
  if (field(report, 'Action') !== '') return undefined;
  const isFailure =
    headers.has('x-failed-recipients') ||
    failureSubject.test(subject) ||
    /^mailer/.test(from) ||
    (fromDaemon && hasNullSender(headers));
  return isFailure ? { ...fromText(root, subject, text), returned: returnedHeaders(root, parts) } : undefined;
};
