/** The three states no page may forget: it is coming, there is nothing, it went wrong and what to do. */
import { Alert, Button, Center, Code, Loader, Stack, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { Problem } from '../api/http.ts';
import { statusOf } from '../api/reporting.ts';
import { useWords } from '../words/lang.tsx';
import { words } from '../words/words.ts';

const said = words({
  loading: ['正在加载', 'Loading'],
  again: ['重试', 'Try again'],
  wrong: ['没有成功', 'That did not work'],
  offline: [
    '无法连接到服务。请检查网络后重试。',
    'The service cannot be reached. Check the network and try again.',
  ],
  forbidden: [
    '您的角色无权查看此内容。如有需要，请联系管理员。',
    'Your role may not see this. Ask an administrator if you should.',
  ],
  missing: [
    '找不到此记录，它可能属于其他客户或已归档。',
    'There is no such record; it may be another customer’s, or archived.',
  ],
  unknown: [
    '出现意外错误。请重试；若仍失败，请提供请求编号。',
    'Something unexpected happened. Try again; if it stays, quote the request number.',
  ],
  request: ['请求编号', 'Request'],
});

export const Loading = () => {
  const { loading } = useWords(said);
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

type Spoken = Record<'offline' | 'forbidden' | 'missing' | 'unknown', string>;

/** A refusal the service gave a reason for is shown in its own words. */
const textOf = (error: unknown, { offline, forbidden, missing, unknown }: Spoken): string => {
  const status = statusOf(error);
  if (status === 403) return forbidden;
  if (status === 404) return missing;
  if (!(error instanceof Problem)) return unknown;
  if (error.code === 'offline') return offline;
  return error.code === 'internal' ? unknown : error.message;
};

export const Failed = ({ error, retry }: { error: unknown; retry?: () => void }) => {
  const w = useWords(said);
  const requestId = error instanceof Problem ? error.body.requestId : undefined;
  return (
    <Alert color="red" title={w.wrong} role="alert">
      <Stack gap="sm" align="flex-start">
        <Text size="sm">{textOf(error, w)}</Text>
        {requestId ? (
          <Text size="xs">
            {w.request} <Code>{requestId}</Code>
          </Text>
        ) : null}
        {retry === undefined ? null : (
          <Button size="xs" variant="default" onClick={retry}>
            {w.again}
          </Button>
        )}
      </Stack>
    </Alert>
  );
};
