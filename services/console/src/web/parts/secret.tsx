import { Alert, Code, Text } from '@mantine/core';
import { useT } from '../i18n/hooks.ts';

export const Secret = ({ secret }: { secret: string }) => {
  const t = useT();
  return (
    <Alert color="orange" role="status">
      <Text size="sm" mb="xs">
        {t('apiKey.shownOnce')}
      </Text>
      <Code block>{secret}</Code>
    </Alert>
  );
};
