/** The steps and checks of one site, with their results in words. */
import { Badge, Table, Text } from '@mantine/core';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useNameOf } from '../../../api/directory.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import type { SiteUpgrade } from './queries.ts';
import { useTitles } from './titles.ts';

export const verdictColors = { passed: 'teal', failed: 'red', inconclusive: 'orange', skipped: 'gray' };

export const Steps = ({ site: { upgrade, steps } }: { site: SiteUpgrade }) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const m = useMessages(manualStepMessages);
  const hasReports = steps.some(({ reported }) => reported);
  const nameOf = useNameOf();
  const instant = useInstant();
  const titles = useTitles(upgrade);
  const explain = useExplain(titles);
  if (steps.length === 0) return <Text size="sm">{t('upgradeSite.notStarted')}</Text>;
  return (
    <Table.ScrollContainer
      minWidth={520}
      maxHeight={460}
      scrollAreaProps={{ viewportProps: { tabIndex: 0 } }}
    >
      <Table fz="sm" verticalSpacing={4}>
        <Table.Thead>
          <Table.Tr>
            {[t('upgradeSite.stage'), t('upgradeSite.check'), t('common.result'), t('common.evidence')].map(
              (name) => (
                <Table.Th key={name}>{name}</Table.Th>
              ),
            )}
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {steps.map(({ id, stage, verdict, evidence, at, accepted, warning, reported }) => (
            <Table.Tr key={`${stage} ${id} ${at}`}>
              <Table.Td data-whole>{t(`siteStage.${stage}`)}</Table.Td>
              <Table.Td translate="no">{titles.get(id) ?? id}</Table.Td>
              <Table.Td>
                <Badge size="sm" variant="light" color={warning ? 'orange' : verdictColors[verdict]}>
                  {warning ? d('site.warning') : t(`verdict.${verdict}`)}
                </Badge>
              </Table.Td>
              <Table.Td
                style={{ overflowWrap: 'anywhere' }}
                title={explain(evidence) === evidence ? undefined : evidence}
              >
                {explain(evidence)}
                {hasReports && (reported || !warning) ? (
                  <Text size="xs" c="dimmed">
                    {reported ? m('reportedBy', { name: reported.by.name }) : m('measured')}
                  </Text>
                ) : null}
                {accepted ? (
                  <Text size="xs" c="dimmed">
                    {d('risk.acceptedBecause', {
                      name: nameOf('people', accepted.by) ?? accepted.by,
                      time: instant(accepted.at),
                      reason: accepted.reason,
                    })}
                  </Text>
                ) : null}
              </Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Table.ScrollContainer>
  );
};
