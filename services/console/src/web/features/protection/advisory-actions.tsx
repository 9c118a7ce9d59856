/** Writing an advisory for the vendor's own product, and sending one to the customers that it affects. */

import { Text } from '@mantine/core';
import type { Result } from '@perennial/client/client';
import { sentText } from '@perennial/features/advisory/rules/sent-text';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { postForm } from '../../api/client.ts';
import { bind } from '../../parts/form/bind.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import type { Field } from '../../parts/form/fields.ts';
import { fleetQuery } from '../fleet/index.ts';
import { useSecurityT } from './parts.tsx';

const severities = ['critical', 'high', 'medium', 'low'] as const;

export const WriteAdvisory = () => {
  const s = useSecurityT();
  const navigate = useNavigate();
  // Kept while the page is open, so that a repeated request writes the same advisory.
  const [id] = useState(
    () => `SA-${new Date().toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}`,
  );
  const { data: products = [] } = useQuery({
    ...fleetQuery,
    select: (sites) => [...new Set(sites.map(({ product }) => product))],
  });
  const version = { kind: 'line', optional: true, half: true } as const;
  const fields: Field[] = [
    {
      kind: 'pick',
      name: 'product',
      label: s('advisory.product'),
      choices: products.map((value) => ({ value, label: value })),
      initially: products[0],
      half: true,
    },
    {
      kind: 'pick',
      name: 'severity',
      label: s('severity'),
      choices: severities.map((value) => ({ value, label: s(`severity.${value}`) })),
      half: true,
    },
    { ...version, name: 'introduced', label: s('advisory.from'), hint: s('advisory.fromHint') },
    { ...version, name: 'fixed', label: s('advisory.fixed'), hint: s('advisory.fixedHint') },
    { kind: 'line', name: 'summary', label: s('advisory.summary') },
  ];
  const send = async ({ product, severity, introduced = '0', fixed, summary }: Record<string, unknown>) => {
    const ranges = [{ type: 'ECOSYSTEM', events: [{ introduced }, ...(fixed ? [{ fixed }] : [])] }];
    const affected = [{ package: { ecosystem: 'vendor', name: product }, ranges }];
    const body = {
      id,
      modified: new Date().toISOString(),
      summary,
      database_specific: { severity },
      affected,
    };
    await postForm('/v1/advisories', { body });
    await navigate({ to: '/prevention', search: { tab: 'advisories', id } });
  };
  return (
    <DialogButton
      label={s('advisory.write')}
      variant="filled"
      form={bind(fields, undefined)}
      send={send}
      changes={['protection']}
    />
  );
};

export const SendAdvisory = ({ id, sites }: Result<'get', '/v1/advisories/{id}'>) => {
  const s = useSecurityT();
  const names = sites.flatMap(({ verdict, siteName }) => (verdict === 'affected' ? siteName : []));
  if (names.length === 0) return null;
  return (
    <DialogButton
      label={s('advisory.send')}
      variant="filled"
      intro={<Text size="sm">{s('advisory.sendHint', { names: names.join(', ') })}</Text>}
      form={bind([{ kind: 'text', name: 'note', label: s('advisory.note'), optional: true }], undefined)}
      send={(body) => postForm('/v1/advisories/{id}/send', { params: { id }, body })}
      answer={(result) => (
        <Text size="sm" style={{ whiteSpace: 'pre-line' }}>
          {sentText(s, result)}
        </Text>
      )}
      changes={['protection']}
    />
  );
};
