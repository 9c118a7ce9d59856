/** What the tabs of backups, drills, security reviews and advisories share. */
import { Badge, Code, Group, Select, Title } from '@mantine/core';
import {
  type RecoveryT,
  recoveryTexts,
  type SecurityT,
  securityTexts,
} from '@perennial/features/prevention/protection/messages';
import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { api } from '../../../api/client.ts';
import { useMessages } from '../../../i18n/hooks.ts';
import { Instant } from '../../../parts/instant.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';

export const route = getRouteApi('/prevention');
export const useRecoveryT = (): RecoveryT => useMessages(recoveryTexts);
export const useSecurityT = (): SecurityT => useMessages(securityTexts);

const colors = {
  green: ['ok', 'passed', 'signed', 'unaffected'],
  red: ['failed', 'late', 'archiveStale', 'noEvidence', 'notEncrypted', 'affected', 'critical', 'overdue'],
  blue: ['running', 'awaitingApproval', 'awaitingDecisions', 'awaitingSignature'],
  gray: ['noPolicy', 'cancelled', 'superseded', 'low', 'withdrawn'],
};

/** Any other state is neither good nor bad, and needs a look. */
export const Status = ({ of, children }: { of: string; children: string }) => (
  <Badge
    variant="light"
    miw="max-content"
    color={Object.entries(colors).find(([, states]) => states.includes(of))?.[0] ?? 'orange'}
  >
    {children}
  </Badge>
);

export const Deadline = ({ at }: { at: string | undefined }) => {
  const t = useRecoveryT();
  if (at === undefined) return '–';
  return (
    <Group gap={6}>
      <Instant at={at} />
      {Date.parse(at) < Date.now() ? <Status of="overdue">{t('overdue')}</Status> : null}
    </Group>
  );
};

export const TicketLink = ({ no }: { no: string | undefined }) =>
  no === undefined ? '–' : <SubjectLink type="ticket" id={no} />;

export const Preformatted = ({ children }: { children: string }) => (
  <Code block style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
    {children}
  </Code>
);

export const Heading = ({
  title,
  status,
  children,
}: {
  title: string;
  status: ReactNode;
  children?: ReactNode;
}) => (
  <Group justify="space-between" gap="xs">
    <Group gap="xs">
      <Title order={2} size="h4" style={{ overflowWrap: 'anywhere' }}>
        {title}
      </Title>
      {status}
    </Group>
    <Group gap="xs">{children}</Group>
  </Group>
);

export const useSiteBackups = () =>
  useQuery({
    queryKey: ['protection', 'sites'],
    queryFn: ({ signal }) => api.get('/v1/site-backups', { signal }),
  });

/** Filters the tab by site. `children` are the tab's actions. */
export const SitePicker = ({ children }: { children?: ReactNode }) => {
  const t = useRecoveryT();
  const [{ tab, site }, navigate] = [route.useSearch(), route.useNavigate()];
  const sites = useSiteBackups().data?.items ?? [];
  return (
    <Group justify="space-between" gap="xs">
      <Select
        size="xs"
        aria-label={t('site')}
        searchable
        allowDeselect={false}
        value={site ?? '*'}
        data={[
          { value: '*', label: t('allSites') },
          ...sites.map((one) => ({ value: one.site, label: one.siteName })),
        ]}
        onChange={(value) =>
          void navigate({ search: { tab, ...(value && value !== '*' && { site: value }) } })
        }
      />
      <Group gap="xs">{children}</Group>
    </Group>
  );
};
