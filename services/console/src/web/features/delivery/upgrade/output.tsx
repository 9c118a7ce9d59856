import { Accordion, Code } from '@mantine/core';
import type { SiteUpgradeDetail } from '@perennial/client/client';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { useInstant } from '../../../parts/instant.tsx';

/** The whole output of a site's steps and checks. */
export const Output = ({ evidence }: Pick<SiteUpgradeDetail, 'evidence'>) => {
  const d = useMessages(deliveryMessages);
  const instant = useInstant();
  const [open, setOpen] = useState<string | null>(null);
  if (evidence.length === 0) return null;
  const blocks = evidence.flatMap(({ at, what, results }) =>
    results.map((one) => `== ${instant(at)} ${what} · ${one.id}\n${one.evidence}`),
  );
  return (
    <Accordion variant="contained" value={open} onChange={setOpen}>
      <Accordion.Item value="output">
        <Accordion.Control>{d('site.output')}</Accordion.Control>
        <Accordion.Panel>
          {open ? (
            <Code block mah={400} tabIndex={0} translate="no">
              {blocks.join('\n\n')}
            </Code>
          ) : null}
        </Accordion.Panel>
      </Accordion.Item>
    </Accordion>
  );
};
