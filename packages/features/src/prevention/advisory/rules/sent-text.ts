import type { securityTexts } from '../../protection/messages.ts';

export const sentText = (
  t: ReturnType<typeof securityTexts>,
  { sent, unreachable }: Record<'sent' | 'unreachable', readonly string[]>,
): string =>
  [
    sent.length > 0 && t('advisory.sent', { names: sent.join(', ') }),
    unreachable.length > 0 && t('advisory.unreachable', { names: unreachable.join(', ') }),
  ]
    .filter(Boolean)
    .join('\n') || t('advisory.nobodyLeft');
