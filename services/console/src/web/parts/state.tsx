/** The three states no page may forget: it is coming, there is nothing, it went wrong and what to do. */

import { Alert, Button, Center, Code, Loader, Stack, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { Problem } from '../api/http.ts';
import { statusOf } from '../api/reporting.ts';
import { type Translate, useT } from '../i18n/hooks.ts';

export const Loading = () => {
  const t = useT();
  const loading = t('error.loading');
  return (
    <Center mih={200}>
      <Loader role="status" aria-label={loading} />
    </Center>
  );
};

/** `children`: what the reader can do so that there is something. */
export const Empty = ({ title, children }: { title: string; children?: ReactNode }) => (
  <Center mih={200}>
    <Stack align="center" gap="xs" maw={480}>
      <Title order={2} size="h4">
        {title}
      </Title>
      {children === undefined ? null : (
        <Text c="dimmed" ta="center" component="div">
          {children}
        </Text>
      )}
    </Stack>
  </Center>
);

/** A refusal the service gave a reason for is shown in its own words. */
const textOf = (error: unknown, t: Translate): string => {
  const status = statusOf(error);
  if (status === 403) return t('error.forbidden');
  if (status === 404) return t('error.notFound');
  if (!(error instanceof Problem)) return t('error.unexpected');
  if (error.code === 'offline') return t('error.offline');
  return error.code === 'internal' ? t('error.unexpected') : error.message;
};

export const Failed = ({ error, retry }: { error: unknown; retry?: () => void }) => {
  const t = useT();
  const requestId = error instanceof Problem ? error.body.requestId : undefined;
  return (
    <Alert color="red" title={t('error.title')} role="alert">
      <Stack gap="sm" align="flex-start">
        <Text size="sm">{textOf(error, t)}</Text>
        {requestId ? (
          <Text size="xs">
            {t('error.requestId')} <Code>{requestId}</Code>
          </Text>
        ) : null}
        {retry === undefined ? null : (
          <Button size="xs" variant="default" onClick={retry}>
            {t('error.retry')}
          </Button>
        )}
      </Stack>
    </Alert>
  );
};
