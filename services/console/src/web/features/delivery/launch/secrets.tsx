/** The secrets that a plan names, and whether each has a value. */
import { Badge, Code, Group, Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { PutSecret, secretsQuery } from '../../platform/secret/index.ts';

type Props = { plan: string; isExpected: boolean };

export const PlanSecrets = ({ plan, isExpected }: Props) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const mayManage = useMe().can('secret.manage');
  const { data, error } = useQuery({ ...secretsQuery, enabled: mayManage });
  const names = [...new Set(plan.match(/(?<=\bsecret:)\w[\w.-]*/g))];
  if (names.length === 0 && !isExpected) return null;
  return (
    <Section title={t('adminTab.secrets')} actions={mayManage ? <PutSecret /> : null}>
      {error ? <Failed error={error} /> : null}
      {names.map((name) => {
        const exists = data?.items.some((one) => one.name === name);
        return (
          <Group key={name} gap="xs">
            <Code>{name}</Code>
            {exists === undefined ? null : (
              <>
                <Badge size="sm" variant="light" color={exists ? 'teal' : 'red'} mr="auto">
                  {d(exists ? 'plan.secretSet' : 'plan.secretMissing')}
                </Badge>
                <PutSecret name={name} exists={exists} />
              </>
            )}
          </Group>
        );
      })}
      {mayManage && names.length > 0 ? null : (
        <Text size="sm" c="dimmed">
          {d(mayManage ? 'plan.secretsFirst' : 'plan.secretsByLead')}
        </Text>
      )}
    </Section>
  );
};
