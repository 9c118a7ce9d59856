/** Amends one section of a contract from its page. Nothing is saved before its effect has been shown. */
import { Button, Menu, Text } from '@mantine/core';
import type { ContractResult, ContractSource } from '@perennial/client/client';
import { IconChevronDown } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../../api/client.ts';
import { Dialog } from '../../../../parts/dialog.tsx';
import { bind, valueAt } from '../../../../parts/form/bind.ts';
import type { Field, Values } from '../../../../parts/form/fields.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { PathLink } from '../../../../parts/links.tsx';
import { Failed } from '../../../../parts/state.tsx';
import { type Contract, contractsQuery } from '../queries.ts';
import { useTermsContext } from './context.ts';
import { contractFields } from './fields.ts';
import { type ContractFile, toFile, toModel } from './model.ts';
import { type Application, applyContract, Review } from './review.tsx';
import { type Section, sectionsOf } from './sections.ts';

type Props = { source: ContractSource; others: readonly Contract[] };

const SectionForm = ({
  source,
  others,
  section,
  onClose,
}: Props & { section: Section; onClose: () => void }) => {
  const file = source.file as ContractFile;
  const { s } = useTermsContext(file);
  const [step, setStep] = useState<{ application: Application; preview: ContractResult }>();
  const form = bind(section.fields, toModel(file));
  const effectiveFrom: Field = {
    kind: 'date',
    name: 'effectiveFrom',
    label: s('terms.effectiveFrom'),
    hint: s('terms.effectiveOrStart', { from: file.from }),
    optional: true,
  };
  const applicationOf = (values: Values): Application => {
    const model = form.bodyOf(values);
    // A first fee has no currency yet.
    const annualFee = { currency: 'CNY', ...Object(valueAt(model, 'annualFee')) };
    return {
      file: new Blob([JSON.stringify(toFile({ ...model, annualFee }))], { type: 'application/json' }),
      basedOn: source.version,
      editedFrom: source.editedFrom,
      effectiveFrom: values.effectiveFrom || undefined,
    };
  };
  return (
    <>
      {step ? <Review {...step} others={others} onBack={() => setStep(undefined)} onSaved={onClose} /> : null}
      <div hidden={step !== undefined && !step.preview.unchanged}>
        <FieldsForm
          intro={section.hint && <Text size="sm">{section.hint}</Text>}
          form={{ fields: [...form.fields, effectiveFrom], bodyOf: applicationOf }}
          button={s('terms.review')}
          keepDraft
          draftName={section.name}
          edits={`contract/${file.id}`}
          changes={['contract', file.id]}
          send={async (edited, _key, ifMatch) => {
            const application = { ...edited, ifMatch };
            return { application, preview: await applyContract(application, true) };
          }}
          onDone={setStep}
          onBack={onClose}
        />
      </div>
    </>
  );
};

const SectionMenu = (props: Props) => {
  const file = props.source.file as ContractFile;
  const terms = useTermsContext(file);
  const { t, s } = terms;
  const [chosen, setChosen] = useState<string>();
  const fee: Section = {
    name: 'annualFee',
    label: s('terms.changeFee'),
    fields: [{ kind: 'number', name: 'annualFee.amount', label: s('terms.fee') }],
  };
  const sections = sectionsOf(contractFields(terms, file, false), s('terms.general'));
  const section = [fee, ...sections].find(({ name }) => name === chosen);
  const close = (): void => setChosen(undefined);
  return (
    <>
      <Button size="xs" variant="default" onClick={() => setChosen(fee.name)}>
        {fee.label}
      </Button>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button size="xs" variant="default" rightSection={<IconChevronDown size={14} aria-hidden />}>
            {t('contract.amend')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          {sections.map(({ name, label }) => (
            <Menu.Item key={name} onClick={() => setChosen(name)}>
              {label}
            </Menu.Item>
          ))}
          <Menu.Divider />
          <Menu.Item component={PathLink} path={`/contracts/${file.id}/amend`}>
            {s('terms.everything')}
          </Menu.Item>
        </Menu.Dropdown>
      </Menu>
      <Dialog
        opened={section !== undefined}
        onClose={close}
        title={section?.label}
        size={section === fee ? 'lg' : 'xl'}
        closeOnClickOutside={false}
      >
        {section ? <SectionForm {...props} section={section} onClose={close} /> : null}
      </Dialog>
    </>
  );
};

export const SectionEditor = ({ id }: { id: string }) => {
  const source = useQuery({
    queryKey: ['contract', id, 'source'],
    queryFn: ({ signal }) => api.get('/v1/contracts/{id}/source', { params: { id }, signal }),
  });
  const others = useQuery(contractsQuery);
  if (source.data && others.data) return <SectionMenu source={source.data} others={others.data} />;
  const error = source.error ?? others.error;
  return error ? <Failed error={error} /> : null;
};
