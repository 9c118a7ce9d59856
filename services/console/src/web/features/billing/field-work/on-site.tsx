/** What the engineer fills in between check-in and check-out. Each answer is saved at once. */
import { Group, Radio, Stack, TextInput } from '@mantine/core';
import type { Visit } from '@perennial/client/client';
import { fieldSupportMessages } from '@perennial/features/billing/field-work/messages';
import { itemResults } from '@perennial/features/billing/field-work/rules';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useMessages } from '../../../i18n/hooks.ts';
import { FieldsForm, Refusal } from '../../../parts/form/form.tsx';
import { Section } from '../../../parts/section.tsx';
import { changes, formOf, useStep, visitStep } from './queries.ts';

const Item = ({ id, item, saved }: { id: string; item: number; saved: Visit['checklist'][number] }) => {
  const f = useMessages(fieldSupportMessages);
  const { mutate, error } = useStep();
  const [result, setResult] = useState<string | null>(saved.result ?? null);
  const [note, setNote] = useState(saved.note ?? '');
  const save = (chosen: string | null): void => {
    setResult(chosen);
    const body = { item, result: chosen, ...(chosen !== 'done' && note.trim() && { note }) };
    mutate(() => visitStep(id, 'checklist')(body), { onError: () => setResult(saved.result ?? null) });
  };
  return (
    <Stack gap={6}>
      <Radio.Group label={<span translate="no">{saved.text}</span>} value={result} onChange={save}>
        <Group gap="lg" mt={8}>
          {itemResults.map((value) => (
            <Radio key={value} value={value} size="md" label={f(`result.${value}`)} />
          ))}
        </Group>
      </Radio.Group>
      {result === null || result === 'done' ? null : (
        <TextInput
          aria-label={`${f('visit.itemNote')} ${saved.text}`}
          placeholder={f('visit.itemNote')}
          maxLength={500}
          value={note}
          onChange={({ target }) => setNote(target.value)}
          onBlur={() => note.trim() !== (saved.note ?? '') && save(result)}
        />
      )}
      {error ? <Refusal error={error} /> : null}
    </Stack>
  );
};

export const OnSite = ({ visit: { id, checklist } }: { visit: Visit }) => {
  const f = useMessages(fieldSupportMessages);
  const client = useQueryClient();
  const { mutateAsync } = useStep();
  return (
    <>
      {checklist.length > 0 ? (
        <Section title={f('visit.checklist')}>
          <Stack gap="lg">
            {checklist.map((saved, item) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: an item is known by its position
              <Item key={item} id={id} item={item} saved={saved} />
            ))}
          </Stack>
        </Section>
      ) : null}
      <Section title={f('visit.report')}>
        <FieldsForm
          form={formOf(
            { kind: 'text', name: 'summary', label: f('summary') },
            { kind: 'text', name: 'followUp', label: f('visit.followUp'), optional: true },
            { kind: 'instant', name: 'at', label: f('earlier'), optional: true },
          )}
          button={f('visit.checkOut')}
          // Queued behind the checklist's last answer.
          send={(body, key) => mutateAsync(() => visitStep(id, 'check-out')(body, key))}
          onDone={() => void client.invalidateQueries({ queryKey: changes })}
        />
      </Section>
    </>
  );
};
