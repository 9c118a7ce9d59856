import { Anchor, Group } from '@mantine/core';
import { inboundLimits } from '@perennial/domain/desk/inbound/rules';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useT } from '../../../i18n/hooks.ts';
import { Failed } from '../../../parts/state.tsx';
import classes from './inbound.module.css';
import { messageQuery } from './queries.ts';

/** The quoted text of a mail, loaded on request, and the mail as it arrived. */
export const Original = ({ id }: { id: string }) => {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const { data, error } = useQuery({ ...messageQuery(id), enabled: isOpen });
  return (
    <>
      <Group gap="sm">
        <Anchor
          component="button"
          type="button"
          size="xs"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {t('inbound.original')}
        </Anchor>
        {isOpen && data?.original ? (
          <Anchor size="xs" href={`/v1/attachments/${data.original.sha256}`} download={data.original.name}>
            {t('files.download')}
          </Anchor>
        ) : null}
      </Group>
      {isOpen && error ? <Failed error={error} /> : null}
      {isOpen && data ? (
        <blockquote className={classes.quote} translate="no">
          {[
            `${data.from.name ?? ''} <${data.from.address}>`.trim(),
            data.subject,
            data.text.length > inboundLimits.ticketCharacters && `\n${data.text}`,
            data.quoted && `\n${data.quoted}`,
          ]
            .filter(Boolean)
            .join('\n')}
        </blockquote>
      ) : null}
    </>
  );
};
