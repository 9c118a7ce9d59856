/** What a signer agrees to. Both languages are signed, so both are shown; the reader's first. */

import { Blockquote, Text } from '@mantine/core';
import type { Statement as Words } from '@perennial/domain/platform/signature/rules';
import { useLocale } from '../../../i18n/hooks.ts';

export const Statement = ({ statement }: { statement: Words }) => {
  const [first, second] = useLocale() === 'zh-CN' ? (['zh-CN', 'en'] as const) : (['en', 'zh-CN'] as const);
  return (
    <Blockquote p="md" radius="sm" style={{ whiteSpace: 'pre-wrap' }}>
      <Text lang={first} style={{ whiteSpace: 'pre-line' }}>
        {statement[first]}
      </Text>
      <Text lang={second} style={{ whiteSpace: 'pre-line' }} size="sm" c="dimmed" mt={6}>
        {statement[second]}
      </Text>
    </Blockquote>
  );
};
