import { Text } from '@mantine/core';
import type { WhatIf } from '@perennial/client/client';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { annualMessages, annualReviewPages } from '@perennial/features/customers/annual-review/messages';
import { whatIfRows } from '@perennial/features/customers/annual-review/report/what-if';
import { quarterlyMessages } from '@perennial/messages/contracts/quarterly-report';
import { localName } from '@perennial/messages/format/name';
import { useState } from 'react';
import { postForm } from '../../../api/client.ts';
import { useClockName, useLocale, useMessages } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { FieldOf } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import type { Contract } from '../../contracts/contract/index.ts';

const clocks = ['acknowledge', 'triage', 'response', 'workaround', 'resolution'];

export const useScenarioFields = ({
  phases = [],
}: Contract): FieldOf<'/v1/contract-years/{id}/what-if'>[] => {
  const s = useMessages(annualReviewPages);
  const r = useMessages(quarterlyMessages);
  const locale = useLocale();
  const clockName = useClockName();
  const stages = phases.map((phase) => ({ value: phase.name, label: localName(phase, locale) }));
  return [
    {
      kind: 'number',
      name: 'targetPercent',
      label: s('targetPercent'),
      placeholder: '100',
      optional: true,
      half: true,
    },
    {
      kind: 'pick',
      name: 'wholeSystem',
      label: s('wholeSystem'),
      choices: stages,
      optional: true,
      half: true,
      when: () => stages.length > 0,
    },
    { kind: 'flag', name: 'roundTheClock', label: s('roundTheClock'), optional: true },
    {
      kind: 'rows',
      name: 'targets',
      label: s('singleTargets'),
      add: s('addTarget'),
      optional: true,
      columns: [
        { kind: 'pick', name: 'level', label: r('level'), choices: choicesOf(levels, String) },
        { kind: 'pick', name: 'clock', label: r('slaTarget'), choices: choicesOf(clocks, clockName) },
        { kind: 'line', name: 'target', label: s('target'), placeholder: '30m' },
      ],
    },
  ];
};

export const WhatIfForm = ({ year, contract }: { year: string; contract: Contract }) => {
  const s = useMessages(annualReviewPages);
  const a = useMessages(annualMessages);
  const r = useMessages(quarterlyMessages);
  const locale = useLocale();
  const fields = useScenarioFields(contract);
  const [result, setResult] = useState<WhatIf>();
  return (
    <>
      <FieldsForm
        intro={
          <Text size="sm" c="dimmed">
            {s('whatIfLead')}
          </Text>
        }
        form={bind(fields, undefined)}
        button={s('replay')}
        send={(body) => postForm('/v1/contract-years/{id}/what-if', { params: { id: year }, body })}
        onDone={setResult}
      />
      <div role="status" translate="no">
        {result ? (
          <Rows
            headings={[r('slaTarget'), s('target'), a('actual'), a('scenario')]}
            none=""
            minWidth={560}
            rows={whatIfRows(result, locale).map((cells) => ({ key: cells[0], cells }))}
          />
        ) : null}
      </div>
    </>
  );
};
