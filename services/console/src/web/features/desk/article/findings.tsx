/** The personal details that were found in an article's text. */
import { Alert, Button, Group, Stack, Text } from '@mantine/core';
import { IconShieldExclamation } from '@tabler/icons-react';
import { useT } from '../../../i18n/hooks.ts';
import type { Editorial } from './queries.ts';

export type Finding = Editorial['findings'][number];

type Props = {
  findings: readonly Finding[];
  hasImages: boolean;
  onRemove?: (findings: readonly Finding[]) => void;
};

export const Findings = ({ findings, hasImages, onRemove }: Props) => {
  const t = useT();
  if (findings.length === 0 && !hasImages) return null;
  return (
    <Alert
      color="yellow"
      role="status"
      icon={<IconShieldExclamation size={18} aria-hidden />}
      title={t('article.findings')}
    >
      <Stack gap={6} align="flex-start">
        {findings.map((finding) => (
          <Group key={finding.text} gap={6} w="100%" wrap="nowrap" justify="space-between">
            <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
              <Text span inherit c="dimmed">
                {t(`article.detail.${finding.kind}`)}
              </Text>{' '}
              <span translate="no">{finding.text}</span>
            </Text>
            {onRemove ? (
              <Button
                size="compact-xs"
                mih={24}
                flex="none"
                variant="default"
                onClick={() => onRemove([finding])}
              >
                {t('article.remove')}
              </Button>
            ) : null}
          </Group>
        ))}
        {onRemove && findings.length > 1 ? (
          <Button size="xs" variant="default" onClick={() => onRemove(findings)}>
            {t('article.removeAll')}
          </Button>
        ) : null}
        {hasImages ? <Text size="sm">{t('article.checkImages')}</Text> : null}
      </Stack>
    </Alert>
  );
};
