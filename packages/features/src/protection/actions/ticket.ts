/** The tickets of backups, drills, security reviews and advisories. Their texts are in both languages. */
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Level } from '@perennial/domain/ticket/rules';
import { defineMessages, type Translate } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../deps.ts';
import { endSystemTicket } from '../../ticket/actions/end-system-ticket.ts';
import { moduleOf } from '../../ticket/actions/module-of.ts';
import { openTicket } from '../../ticket/actions/open-ticket.ts';
import { mail as en } from '../messages/en.ts';
import { mail as zhCN } from '../messages/zh-CN.ts';

export const protectionTexts = defineMessages(en, zhCN);

export type Text = (t: Translate<typeof en>) => string;

export const bilingual = (text: Text, between = ' / '): string =>
  `${text(protectionTexts('zh-CN'))}${between}${text(protectionTexts('en'))}`;

export const systemScope = (tenant: string): Scope => ({
  tenant,
  actor: systemActor,
  requestId: 'protection',
});

export const withLines = (text: Text, lines: readonly string[]): string => {
  const all = [bilingual(text, '\n'), '', ...lines].join('\n').trim();
  return all.length > 7_000 ? `${all.slice(0, 7_000).toWellFormed()}…` : all;
};

type Finding = {
  /** The same key never opens a second ticket. */
  key: string;
  /** Of the findings that share one, at most one has an open ticket. Default: the key. */
  fingerprint?: string;
  site: string;
  /** The record that found it. Its tickets are the vendor's own work, without SLA clocks. */
  source: string;
  level: Level;
  title: Text;
  text: Text;
  lines?: readonly string[];
};

export const openFindingTicket = async (
  deps: UseCaseDeps,
  scope: Scope,
  finding: Finding,
): Promise<string> => {
  const { key, fingerprint = key, site, source, level, title, text, lines = [] } = finding;
  const known =
    (await deps.store.tickets.findByFingerprint(scope, fingerprint)) ??
    (await deps.store.tickets.findRequest(scope, key));
  if (known) return known.no;
  const request = {
    type: 'alert' as const,
    impact: 'user' as const,
    urgency: 'normal' as const,
    channel: 'alert' as const,
    site,
    level,
    levelReason: bilingual((t) => t('level.reason')),
    fingerprint,
    run: source,
    title: bilingual(title).slice(0, 200).toWellFormed(),
    description: withLines(text, lines),
    ...(await moduleOf(deps.store, scope, site)),
    requester: { name: source },
    attachments: [],
  };
  return (await openTicket(deps, scope, request, deps.now(), key)).record.no;
};

export const endFindingTicket = async (
  deps: UseCaseDeps,
  scope: Scope,
  fingerprint: string,
  reason: Text,
): Promise<void> => {
  const open = await deps.store.tickets.findByFingerprint(scope, fingerprint);
  if (open)
    await endSystemTicket(deps, scope, open.no, { id: `${fingerprint}/ended`, reason: bilingual(reason) });
};

/** One site's failure, such as a missing contract, does not block the others. The next sweep retries it. */
export const attempt = async (
  { logger }: UseCaseDeps,
  what: string,
  of: object,
  work: () => Promise<unknown>,
): Promise<void> => {
  try {
    await work();
  } catch (err) {
    logger.warn({ err, ...of }, `failed to ${what}; will retry`);
  }
};
