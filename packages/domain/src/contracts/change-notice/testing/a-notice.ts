import type { NoticeDraft } from '../rules.ts';

const sentAt = Date.parse('2026-01-05T09:00:00+08:00');
const day = 86_400_000;

/** What one customer is told of an upgrade, before it has a number. */
export const aNotice = (over: Partial<NoticeDraft> = {}): NoticeDraft => ({
  customer: 'acme',
  subject: { type: 'upgrade', id: 'U-1001' },
  content: 'a'.repeat(64),
  kind: 'feature',
  title: { zh: 'ERP 1.3', en: 'ERP 1.3' },
  impact: 'an hour without ERP',
  sites: ['acme-shanghai'],
  sentAt,
  earliestStart: sentAt + 14 * day,
  acknowledgeBy: sentAt + 3 * day,
  ...over,
});
