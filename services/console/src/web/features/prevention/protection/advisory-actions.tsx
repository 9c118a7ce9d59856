/** Writing, editing and withdrawing an advisory for the vendor's own product, and sending one to customers. */

import { Text } from '@mantine/core';
import type { Result } from '@perennial/client/client';
import { sentText } from '@perennial/features/prevention/advisory/rules/sent-text';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { postForm } from '../../../api/client.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { fleetQuery } from '../../delivery/fleet/index.ts';
import { useSecurityT } from './parts.tsx';

const severities = ['critical', 'high', 'medium', 'low'] as const;

type Advisory = Result<'get', '/v1/advisories/{id}'>;

export const WriteAdvisory = ({ old }: { old?: Advisory }) => {
  const s = useSecurityT();
  const navigate = useNavigate();
  // Kept while the page is open, so that a repeated request writes the same advisory.
  const [newId] = useState(
    () => `SA-${new Date().toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-')}`,
  );
  const id = old?.id ?? newId;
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
      choices: [...new Set(products.concat(old?.range?.product ?? []))].map((value) => ({
        value,
        label: value,
      })),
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
      // An older version would be ignored, and this clock may be behind.
      modified: new Date(Math.max(Date.now(), old ? Date.parse(old.modifiedAt) + 1_000 : 0)).toISOString(),
      summary,
      database_specific: { severity },
      affected,
    };
    await postForm('/v1/advisories', { body });
    await navigate({ to: '/prevention', search: { tab: 'advisories', id } });
  };
  return (
    <DialogButton
      label={s(old ? 'advisory.edit' : 'advisory.write')}
      variant={old ? 'default' : 'filled'}
      draftName={old?.id}
      form={bind(fields, old && { ...old.range, severity: old.severity, summary: old.summary })}
      send={send}
      changes={['protection']}
    />
  );
};

/** The button is hidden and not removed when nothing is left to do, so that its dialog can still show the result. */
export const MailAdvisory = ({ id, sites, withdrawn, step }: Advisory & { step: 'send' | 'withdraw' }) => {
  const s = useSecurityT();
  const names = sites.flatMap(({ notice, siteName }) => (notice ? siteName : []));
  const isSend = step === 'send';
  const label = s(isSend ? 'advisory.note' : 'advisory.withdrawNote');
  return (
    <DialogButton
      label={s(`advisory.${step}`)}
      variant={isSend ? 'filled' : 'default'}
      display={(isSend ? names.length === 0 : withdrawn) ? 'none' : undefined}
      intro={
        <Text size="sm">
          {isSend ? s('advisory.sendHint', { names: names.join(', ') }) : s('advisory.withdrawHint')}
        </Text>
      }
      form={bind([{ kind: 'text', name: 'note', label, optional: true }], undefined)}
      send={(body) => postForm(`/v1/advisories/{id}/${step}`, { params: { id }, body })}
      answer={(result) => (
        <Text size="sm" style={{ whiteSpace: 'pre-line' }}>
          {sentText(s, result)}
        </Text>
      )}
      changes={['protection']}
    />
  );
};
