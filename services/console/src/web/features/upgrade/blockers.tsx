/** The blockers of an upgrade or a site. Some can be accepted as a risk. */

import { Alert, Stack, Text } from '@mantine/core';
import { useT } from '../../i18n/hooks.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { reasoned } from './forms.ts';
import type { UpgradeDetail } from './queries.ts';

type Props = {
  blockers: UpgradeDetail['blockers'];
  accept: (body: object, key: string) => Promise<unknown>;
};

export const Blockers = ({ blockers, accept }: Props) => {
  const t = useT();
  if (blockers.length === 0) return null;
  return (
    <Alert color="orange" title={t('run.actionRequired')} role="status">
      <Stack gap="xs" align="flex-start">
        {blockers.map(({ step, finding, reason, waivable }) => (
          <Stack key={`${step} ${finding}`} gap={4} align="flex-start">
            <Text size="sm">
              <b>{finding ?? step}</b> {reason}
            </Text>
            {waivable && finding !== undefined ? (
              <DialogButton
                label={t('upgradeCommand.accept')}
                aria-label={`${t('upgradeCommand.accept')}: ${finding}`}
                form={reasoned(t)}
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
