/** The findings that a migration continued with: who accepted each, when and why. */

import { Stack, Text } from '@mantine/core';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { Failed } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { useFindingTitle } from './finding-title.ts';
import type { MigrationDetail } from './queries.ts';

const Risk = ({
  title,
  risk: { table, finding, evidence, signedBy: no, by, at },
}: {
  title?: string;
  risk: MigrationDetail['risks'][number];
}) => {
  const t = useT();
  const d = useMessages(deliveryMessages);
  const [nameOf, instant] = [useNameOf(), useInstant()];
  const explain = useExplain();
  const { data, error } = useQuery({
    queryKey: ['approvals', 'one', no],
    queryFn: ({ signal }) => api.get('/v1/approvals/{no}', { params: { no }, signal }),
  });
  return (
    <Stack gap={2} style={{ overflowWrap: 'anywhere' }}>
      <Text size="sm" fw={500} translate="no">
        {title ?? table ?? finding}
      </Text>
      <Text size="sm">{explain(evidence)}</Text>
      <Text size="xs" c="dimmed">
        {d('risk.acceptedBy', { name: nameOf('people', by) ?? by, time: instant(at) })}
      </Text>
      {error ? <Failed error={error} /> : null}
      {data?.signatures
        .filter((signature) => !signature.void)
        .map(({ id, by: signer, role, at: signedAt, reason }) => (
          <Text key={id} size="xs" c="dimmed">
            {d('risk.signedBy', {
              name: signer.name,
              role: t(`role.${role}`),
              time: instant(signedAt),
              reason: reason ?? d('risk.noReason'),
            })}
          </Text>
        ))}
      <div>
        <SubjectLink type="approval" id={no} />
      </div>
    </Stack>
  );
};

export const AcceptedRisks = ({ run: { no, risks } }: { run: MigrationDetail }) => {
  const d = useMessages(deliveryMessages);
  const titleOf = useFindingTitle(no);
  if (risks.length === 0) return null;
  return (
    <Section title={d('risk.title')}>
      {risks.map((risk) => (
        <Risk key={`${risk.table} ${risk.finding} ${risk.at}`} risk={risk} title={titleOf(risk.finding)} />
      ))}
    </Section>
  );
};
