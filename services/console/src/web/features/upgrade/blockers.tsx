/** What stands in the way, here or at one site; a finding that may pass is let through with a reason. */
import { Alert, Stack, Text } from '@mantine/core';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { useFinding } from '../../words/findings.ts';
import { useWords } from '../../words/lang.tsx';
import { upgradeCommandWords } from '../../words/upgrade.ts';
import { words } from '../../words/words.ts';
import { reasoned, upgradeFormWords } from './forms.ts';
import type { Upgrade } from './queries.ts';

const said = words({ title: ['需要处理后才能继续', 'It waits for somebody'] });

type Props = {
  blockers: Upgrade['blockers'];
  accept: (body: object, key: string) => Promise<unknown>;
};

export const Blockers = ({ blockers, accept }: Props) => {
  const w = useWords(said);
  const names = useWords(upgradeCommandWords);
  const say = useWords(upgradeFormWords);
  const told = useFinding();
  if (blockers.length === 0) return null;
  return (
    <Alert color="orange" title={w.title} role="status">
      <Stack gap="xs" align="flex-start">
        {blockers.map(({ step, finding, reason, waivable }) => (
          <Stack key={`${step} ${finding}`} gap={4} align="flex-start">
            <Text size="sm">
              <b>{finding ?? step}</b> {told(reason)}
            </Text>
            {waivable && finding !== undefined ? (
              <DialogButton
                label={names.accept}
                aria-label={`${names.accept}: ${finding}`}
                form={reasoned(say)}
                send={(body, key) => accept({ finding, ...body }, key)}
                changes={['upgrade']}
              />
            ) : null}
          </Stack>
        ))}
      </Stack>
    </Alert>
  );
};
