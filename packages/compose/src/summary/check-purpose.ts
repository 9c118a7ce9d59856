/** What a site's check is for, in a sentence. It follows from the check's id, so that signed sets keep their hashes. */
import type { AnyProbe } from '@perennial/domain/prevention/probe/rules';
import { checkSummaryMessages } from '@perennial/messages/prevention/check-summary';
import type { Locale } from '@perennial/messages/translate';

/** `source` is the check's script, query or request. */
export type ShownCheck = { id: string; name: string; how: AnyProbe['how']; source: string };

const purposes = [
  [/^monitor\//, 'monitor'],
  [/^health\//, 'health'],
  [/^capacity\//, 'capacity'],
  [/^security\//, 'security'],
  [/^ticket\//, 'ticket'],
  [/^collector\/(blocking|slow)$/, 'collectSessions'],
  [/^collector\/log\//, 'collectLog'],
  [/^collector\/disk$/, 'collectDisk'],
  [/^bi\//, 'bi'],
  [/^(product|collector)\/version$/, 'version'],
  [/^product\/prerequisites$/, 'prerequisites'],
  [/^product\/check\//, 'upgradeCheck'],
  [/^product\/invariant\//, 'invariant'],
  [/^drill\/prepare$/, 'drillPrepare'],
  [/^drill\/(restore|recover)$/, 'drillRestore'],
  [/^drill\/(heartbeat$|check\/)/, 'drillCheck'],
  [/^drill\/compare$/, 'drillCompare'],
  [/^drill\/clean/, 'drillCleanUp'],
] as const;

/** Perennial writes the backup prerequisites, and a drill's steps unless one wraps the vendor's restore script. */
export const isVendorScript = ({ id, how, source }: ShownCheck): boolean => {
  if (id === 'collector/version') return true;
  if (how !== 'command' || id === 'product/prerequisites') return false;
  return !id.startsWith('drill/') || /^export SCRIPT=/m.test(source);
};

export const purposeOf = (check: ShownCheck, locale: Locale): string => {
  const t = checkSummaryMessages(locale);
  const kind = purposes.find(([pattern]) => pattern.test(check.id))?.[1] ?? 'other';
  const [general, isOwn] = [t(`for.${kind}`), isVendorScript(check)];
  // A health check's name has both languages. The names of other kinds repeat their ids.
  const both = kind === 'health' ? check.name.split(' / ') : [];
  const name = (both.length === 2 && both[locale === 'en' ? 1 : 0]) || check.name;
  const isNamed = kind === 'other' || (isOwn && (kind === 'monitor' || kind === 'health'));
  const purpose = isNamed ? t('named', { purpose: general, name }) : general;
  return isOwn ? t('byVendor', { purpose }) : purpose;
};
