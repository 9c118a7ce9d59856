/** The content of a change, which is what its approval signs. */
import { Anchor, Group, SimpleGrid, Stack, Text } from '@mantine/core';
import { type Change, pathOf } from '@perennial/client/client';
import { explain } from '@perennial/messages/delivery/explain';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { IconPaperclip } from '@tabler/icons-react';
import { useNameOf, useSiteNames } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Passage } from '../../../parts/passage.tsx';
import { RiskBadge } from './badges.tsx';

export const ChangeContent = ({ change }: { change: Change }) => {
  const named = useSiteNames();
  const t = useT();
  const d = useMessages(deliveryMessages);
  const nameOf = useNameOf();
  const mayDownload = useMe().can('attachment.read');
  const { no, kind, risk, reason, impact, rollbackPlan, evidence, sites, modules, items, repeatable } =
    change;
  const inWords = (text: string): string => (kind === 'upgrade' ? named(explain(d, text)) : text);
  return (
    <Stack gap="sm">
      <SimpleGrid cols={2} spacing="sm">
        <Passage label={d('change.risk')}>
          <RiskBadge risk={risk} />
        </Passage>
        <Passage label={d('change.kind')}>{t(`changeKind.${kind}`)}</Passage>
        <Passage label={t('register.sites')}>{sites.map((id) => nameOf('sites', id)).join(', ')}</Passage>
        {modules.length === 0 ? null : (
          <Passage label={t('register.modules')}>
            {modules.map((id) => nameOf('modules', id)).join(', ')}
          </Passage>
        )}
        {items.length === 0 ? null : <Passage label={d('change.items')}>{items.join(', ')}</Passage>}
      </SimpleGrid>
      <Passage label={t('common.reason')}>{reason}</Passage>
      <Passage label={d('change.impact')}>{impact}</Passage>
      <Passage label={d('change.rollbackPlan')}>{inWords(rollbackPlan)}</Passage>
      <Passage label={d('change.evidence')}>
        <Stack gap="xs">
          {evidence.length === 0
            ? d(kind === 'upgrade' ? 'change.evidenceOfUpgrade' : 'change.noEvidence')
            : null}
          {evidence.map(({ what, result, attachments }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes
            <Stack key={i} gap={2} p="xs" bg="var(--surface)" bdrs="md">
              <Text size="sm" fw={500}>
                {inWords(what)}
              </Text>
              <Text size="sm">{inWords(result)}</Text>
              <Group gap="sm">
                {attachments.map((sha256, j) => (
                  <Group key={sha256} gap={4}>
                    <IconPaperclip size={14} stroke={1.75} aria-hidden />
                    {mayDownload ? (
                      <Anchor
                        size="sm"
                        py={2}
                        download
                        href={pathOf('/v1/changes/{no}/attachments/{sha256}', { params: { no, sha256 } })}
                      >
                        {d('change.file', { n: j + 1 })}
                      </Anchor>
                    ) : (
                      d('change.file', { n: j + 1 })
                    )}
                  </Group>
                ))}
              </Group>
            </Stack>
          ))}
        </Stack>
      </Passage>
      {repeatable ? <Text size="sm">{d('change.repeatableNote')}</Text> : null}
    </Stack>
  );
};
