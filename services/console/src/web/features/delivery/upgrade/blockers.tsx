/** The blockers of an upgrade or a site. Some can be accepted as a risk. */

import { Alert, Stack, Text } from '@mantine/core';
import { isAboutSites, pilotFinding } from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import { useMe } from '../../../api/me.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { reasoned } from './forms.ts';
import type { UpgradeDetail } from './queries.ts';
import { useTitles } from './titles.ts';

type Props = {
  no: string;
  blockers: UpgradeDetail['blockers'];
  accept?: (body: object, key: string) => Promise<unknown>;
};

const acceptLabel = (finding: string) => {
  if (finding === pilotFinding) return 'upgradeCommand.withoutPilot';
  return isAboutSites({ finding }) ? 'upgradeCommand.withoutSites' : 'upgradeCommand.accept';
};

export const Blockers = ({ no, blockers, accept }: Props) => {
  const { can } = useMe();
  const titles = useTitles(no);
  const explain = useExplain(titles);
  const t = useT();
  if (blockers.length === 0) return null;
  return (
    <Alert color="orange" title={t('run.actionRequired')} role="status">
      <Stack gap="xs" align="flex-start">
        {blockers.map(({ step, finding, reason, waivable }) => (
          <Stack key={`${step} ${finding}`} gap={4} align="flex-start">
            <Text size="sm" fw={600}>
              {titles.get(finding ?? step) ?? (waivable && !isAboutSites({ finding }) ? finding : undefined)}
            </Text>
            <Text size="sm">{explain(reason)}</Text>
            {accept && waivable && can('upgrade.accept') && finding !== undefined ? (
              <DialogButton
                label={t(acceptLabel(finding))}
                aria-label={`${t(acceptLabel(finding))}: ${finding}`}
                form={reasoned(t)}
                send={(body, key) => accept({ finding, ...body }, key)}
                changes={['upgrade-risks']}
              />
            ) : null}
          </Stack>
        ))}
      </Stack>
    </Alert>
  );
};
