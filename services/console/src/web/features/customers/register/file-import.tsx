/** Imports a file in two steps: choosing it shows a preview, or the questions that it raises; a button then stores it. */

import { Alert, Button, FileButton, Group, Stack, Text } from '@mantine/core';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { IconUpload } from '@tabler/icons-react';
import { skipToken, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { problemOf } from '../../../api/client.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { needsAnswer, OpenQuestions, type Question } from './open-questions.tsx';

/** By the code of the error that asks. Each answer is a query parameter and its value. */
const questions = {
  extraDay: ['extraDay.drop', 'extraDay.keep'],
  similar: ['similar.correct', 'similar.add'],
  ambiguousDate: ['dateOrder.dmy', 'dateOrder.mdy'],
} as const;

export const isQuestion = ({ code }: { code: string }): boolean => Object.hasOwn(questions, code);

export type Upload = { file: File; options: object };

type Props<T> = {
  initially?: Upload;
  /** File name endings. Default: those of sheets. */
  accept?: string;
  actions?: ReactNode;
  send: (upload: Upload, dryRun: boolean) => Promise<T>;
  render: (result: T) => ReactNode;
  /** The questions that a preview leaves open. */
  questionsOf?: (result: T) => Question[];
};

const Questions = ({ error, onAnswer }: { error: Error; onAnswer: (option: object) => void }) => {
  const o = useMessages(onboardingMessages);
  const faults = problemOf(error)?.errors ?? [];
  const others = faults.filter((one) => !isQuestion(one));
  if (others.length > 0 || faults.length === 0)
    return (
      <>
        <Refusal error={error} elsewhere={others} />
        <Text size="sm">{o('refused')}</Text>
      </>
    );
  return Object.entries(questions).map(([code, answers]) => {
    const asked = faults.filter((one) => one.code === code);
    return asked.length === 0 ? null : (
      <Alert key={code} color="orange">
        {asked.map(({ message }) => (
          <div key={message}>{message}</div>
        ))}
        <Group gap="xs" mt="xs">
          {answers.map((answer) => (
            <Button
              key={answer}
              size="xs"
              variant="default"
              onClick={() => onAnswer(Object.fromEntries([answer.split('.')]))}
            >
              {o(answer)}
            </Button>
          ))}
        </Group>
      </Alert>
    );
  });
};

export const FileImport = <T,>({
  initially,
  accept = '.xlsx,.csv,.tsv,.txt',
  actions,
  send,
  render,
  questionsOf,
}: Props<T>) => {
  const [t, o, client] = [useT(), useMessages(onboardingMessages), useQueryClient()];
  // A corrected file has the same name, so each choice gets a key of its own.
  const [{ upload, key }, setChosen] = useState(() => ({ upload: initially, key: Math.random() }));
  const preview = useQuery({
    queryKey: ['import-preview', key, upload?.options],
    placeholderData: (previous, query) => (query?.queryKey[1] === key ? previous : undefined),
    queryFn: upload ? () => send(upload, true) : skipToken,
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  });
  const store = useMutation({
    mutationFn: (chosen: Upload) => send(chosen, false),
    onSuccess: () => void client.invalidateQueries(),
  });
  const choose = (next: Upload): void => {
    store.reset();
    setChosen({ upload: next, key: Math.random() });
  };
  const answer = (options: object): void => {
    store.reset();
    if (upload) setChosen({ key, upload: { ...upload, options: { ...upload.options, ...options } } });
  };
  const open = (preview.data && questionsOf?.(preview.data)) || [];
  const isWaiting = open.some(needsAnswer);
  const result = store.data ?? preview.data;
  return (
    <Stack gap="sm">
      <Group gap="xs">
        <FileButton key={key} accept={accept} onChange={(file) => file && choose({ file, options: {} })}>
          {(props) => (
            <Button
              {...props}
              size="xs"
              variant="default"
              loading={preview.isFetching}
              disabled={store.isPending}
              leftSection={<IconUpload size={16} stroke={1.75} />}
            >
              {o('choose')}
            </Button>
          )}
        </FileButton>
        <Text size="sm" translate="no">
          {upload?.file.name}
        </Text>
        {actions}
      </Group>
      {upload && preview.error ? <Questions error={preview.error} onAnswer={answer} /> : null}
      {result ? (
        <Alert role="status" color={store.data ? 'teal' : 'gray'}>
          {store.data ? t('registerImport.done') : o('preview')}
        </Alert>
      ) : null}
      {store.data ? null : <OpenQuestions key={key} questions={open} onAnswer={answer} />}
      {result ? render(result) : null}
      {store.error ? <Refusal error={store.error} /> : null}
      {upload && preview.data && !store.data ? (
        <Group justify="flex-end">
          {isWaiting ? <Text size="sm">{o('answerFirst')}</Text> : null}
          <Button
            disabled={isWaiting || preview.isFetching}
            loading={store.isPending}
            onClick={({ detail }) => detail < 2 && store.mutate(upload)}
          >
            {o('confirm')}
          </Button>
        </Group>
      ) : null}
    </Stack>
  );
};
