/** The home page of customers' users, laid out for a phone first. */

import { Anchor, SimpleGrid, Stack } from '@mantine/core';
import { customerMessages } from '@perennial/features/customers/customer/messages';
import { IconMessageReport } from '@tabler/icons-react';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { PageTitle } from '../../../parts/page-title.tsx';
import { Coming, OpenTickets, SystemStatus, Waiting } from './sections.tsx';

const icon = { 'size': 18, 'stroke': 1.75, 'aria-hidden': true };
const secondary = { variant: 'default', px: 4, fz: 'sm', size: 'md' };

export const PortalPage = () => {
  const t = useT();
  const s = useMessages(customerMessages);
  const { hotline } = useMe();
  const call = hotline && (
    <Anchor href={`tel:${hotline.replaceAll(/[^\d+]/g, '')}`} size="sm">
      {s('portal.hotline')} <span translate="no">{hotline}</span>
    </Anchor>
  );
  return (
    <Stack maw={880} mx="auto">
      <PageTitle title={t('page.portal')} actions={call} />
      <SimpleGrid cols={{ base: 1, md: 2 }} spacing="xs">
        <ButtonLink to="/tickets/new" size="md" leftSection={<IconMessageReport {...icon} />}>
          {t('portal.newTicket')}
        </ButtonLink>
        <SimpleGrid cols={3} spacing="xs">
          <ButtonLink to="/chat" {...secondary}>
            {t('page.chat')}
          </ButtonLink>
          <ButtonLink to="/diagnosis" {...secondary}>
            {t('page.diagnosis')}
          </ButtonLink>
          <ButtonLink to="/knowledge" {...secondary}>
            {t('portal.searchKnowledge')}
          </ButtonLink>
        </SimpleGrid>
      </SimpleGrid>
      <SystemStatus />
      <Waiting />
      <Coming />
      <OpenTickets />
    </Stack>
  );
};
