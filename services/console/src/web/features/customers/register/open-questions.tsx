/** The questions in a workbook's preview. Each answer is a query parameter, and can be changed until the import. */
import { Group, Paper, Radio, Stack, Text, TextInput } from '@mantine/core';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { IncludedServices } from './included-services.tsx';

export type Question = { code: string; path: string; message: string };

/** By the code of the warning that asks. These change money or merge customers, so the import waits for them. */
const ofCells = [
  { code: 'shortfall', option: 'difference', answers: ['discount', 'paid', 'unpaid'] },
  { code: 'excess', option: 'difference', answers: ['paid', 'unpaid'] },
  { code: 'smallFee', option: 'smallFee', answers: ['yuan'] },
  { code: 'sameCustomer', option: 'sameCustomer', answers: ['yes', 'no'] },
] as const;

/** One answer settles all cells of these. */
const ofFile = [
  { code: 'struck', option: 'struck', answers: ['omit', 'keep'] },
  { code: 'mergedAmount', option: 'mergedAmount', answers: ['once', 'each'] },
  { code: 'otherAmounts', option: 'otherAmounts', answers: ['ignore'] },
] as const;

/** More share one answer, because the answers travel in the URL. */
const maxSingly = 40;

export const needsAnswer = ({ code }: Question): boolean =>
  [...ofFile, ...ofCells].some((one) => one.code === code);

export const isOpenQuestion = (one: Question): boolean =>
  needsAnswer(one) || one.code === 'asOf' || one.code === 'includes';

type Props = { questions: Question[]; onAnswer: (options: object) => void };
type Answer = { option: string; cell: string; value: string };

export const OpenQuestions = ({ questions, onAnswer }: Props) => {
  const o = useMessages(onboardingMessages);
  // The preview no longer has a question once it is answered.
  const [earlier, setEarlier] = useState<Question[]>([]);
  const [given, setGiven] = useState<Answer[]>([]);
  const all = [...new Map([...earlier, ...questions].map((one) => [one.code + one.path, one])).values()];
  const answerTo = (option: string, cell = '') =>
    given.find((one) => one.option === option && one.cell === cell);
  const answer = (option: string, value: string, cell = ''): void => {
    const next = [...given.filter((one) => one !== answerTo(option, cell)), { option, cell, value }];
    setEarlier(all);
    setGiven(next);
    const parts = next
      .filter((one) => one.option === option)
      .map((one) => (one.cell ? `${one.cell}=${one.value}` : one.value));
    onAnswer({ [option]: parts.join(',') || undefined });
  };
  if (all.length === 0) return null;
  const [asOf, includes] = ['asOf', 'includes'].map((code) => all.find((one) => one.code === code));
  return (
    <Paper withBorder p="md">
      <Stack>
        {[...ofFile, ...ofCells].flatMap(({ code, option, answers }) => {
          const asked = all.filter((one) => one.code === code);
          const groups =
            asked.length > (ofFile.some((one) => one.code === code) ? 0 : maxSingly)
              ? [{ cell: '', shown: asked }]
              : asked.map((one) => ({ cell: one.path.slice(1), shown: [one] }));
          return groups.map(({ cell, shown }) => (
            <Radio.Group
              key={code + cell}
              label={shown.map(({ message }) => <div key={message}>{message}</div>)}
              value={answerTo(option, cell)?.value ?? null}
              onChange={(value) => answer(option, value, cell)}
            >
              <Group mt={6}>
                {answers.map((value) => (
                  <Radio key={value} value={value} label={o(`answer.${value}`)} />
                ))}
              </Group>
            </Radio.Group>
          ));
        })}
        {asOf ? (
          <TextInput
            type="date"
            label={o('field.moneyOn')}
            description={asOf.message}
            styles={{ wrapper: { maxWidth: 200 } }}
            // A year passes through 0002, 0020 and 0202 while it is typed.
            onChange={({ currentTarget: { value } }) => !value.startsWith('0') && answer('asOf', value)}
          />
        ) : null}
        {includes ? (
          <div>
            <Text size="sm" fw={500}>
              {includes.message}
            </Text>
            <IncludedServices
              value={answerTo('includes')?.value}
              onChange={(value) => answer('includes', value)}
            />
          </div>
        ) : null}
      </Stack>
    </Paper>
  );
};
