/** The loading, empty and error states of a page. */

import { Alert, Button, Center, Code, Loader, Stack, Text, Title } from '@mantine/core';
import { IconInbox, type TablerIcon } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import { problemOf } from '../api/client.ts';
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

type EmptyProps = { title: string; icon?: TablerIcon; action?: ReactNode; children?: ReactNode };

/** `children` is a hint on what to do, and `action` the button that does it. */
export const Empty = ({ title, icon: Icon = IconInbox, action, children }: EmptyProps) => (
  <Center mih={240} py="lg">
    <Stack align="center" gap="xs" maw={440}>
      <Center w={48} h={48} bg="var(--chrome)" c="dimmed" bdrs="lg">
        <Icon size={24} stroke={1.5} aria-hidden />
      </Center>
      <Title order={2} size="h4">
        {title}
      </Title>
      {children === undefined ? null : (
        <Text c="dimmed" size="sm" ta="center" component="div">
          {children}
        </Text>
      )}
      {action}
    </Stack>
  </Center>
);

/** The service's own explanation, if it gave one. */
export const errorText = (error: unknown, t: Translate): string => {
  if (statusOf(error) === 0) return t('error.offline');
  const problem = problemOf(error);
  return problem && problem.code !== 'internal' ? problem.detail : t('error.unexpected');
};

const textOf = (error: unknown, t: Translate): string => {
  const status = statusOf(error);
  if (status === 403) return t('error.forbidden');
  return status === 404 ? t('error.notFound') : errorText(error, t);
};

export const Failed = ({ error, retry }: { error: unknown; retry?: () => void }) => {
  const t = useT();
  const requestId = problemOf(error)?.requestId;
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
