/** Imports a file into a register: first a preview, then, with a reason, the import itself. */

import { Alert, Button, Group, Stack } from '@mantine/core';
import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { problemOf } from '../../../api/client.ts';
import { useT } from '../../../i18n/hooks.ts';
import { type Form, given, type Values } from '../../../parts/form/fields.ts';
import { FieldsForm } from '../../../parts/form/form.tsx';
import { isQuestion } from './file-import.tsx';
import { type RegisterImport as Import, type ImportResult, importRegister } from './queries.ts';
import { RegisterResult } from './result.tsx';
import { WorkbookImport } from './workbook.tsx';

// The console bundle cannot import the list from the domain's zod schemas.
const registerNames = [
  'people',
  'groups',
  'rotas',
  'customers',
  'sites',
  'modules',
  'interfaces',
  'changes',
  'freezes',
  'version-plans',
  'synonyms',
  'alert-severities',
  'webhooks',
] as const;

/** Without `register`, the form asks for one. */
export const RegisterImport = ({ register: fixed }: { register?: RegisterName }) => {
  const t = useT();
  const reason = t('common.reason');
  const client = useQueryClient();
  const [file, setFile] = useState<File | null>(null);
  const [step, setStep] = useState<{ request: Import; result: ImportResult; isStored: boolean }>();
  const [workbook, setWorkbook] = useState<Import>();
  const choices = (...values: ('merge' | 'replace' | 'dmy' | 'mdy')[]) =>
    values.map((value) => ({ value, label: t(`registerImport.${value}`) }));
  const form: Form<Values> = {
    fields: [
      {
        kind: 'pick',
        name: 'register',
        label: t('registerImport.register'),
        choices: registerNames.map((value) => ({ value, label: t(`register.${value}`) })),
        initially: fixed ?? 'people',
        when: () => fixed === undefined,
      },
      {
        kind: 'file',
        name: 'upload',
        label: t('registerImport.file'),
        accept: '.csv,.tsv,.txt,.xlsx,.json,.yaml,.yml',
        onFile: setFile,
      },
      {
        kind: 'choice',
        name: 'mode',
        label: t('registerImport.mode'),
        choices: choices('merge', 'replace'),
        initially: 'merge',
      },
      { kind: 'line', name: 'sheet', label: t('registerImport.sheet'), optional: true, half: true },
      { kind: 'line', name: 'encoding', label: t('common.encoding'), optional: true, half: true },
      {
        kind: 'pick',
        name: 'dateOrder',
        label: t('registerImport.dateOrder'),
        choices: choices('dmy', 'mdy'),
        optional: true,
        half: true,
      },
    ],
    bodyOf: (values) => values,
  };
  const preview = async (values: Values) => {
    if (!file) throw new Error(t('common.chooseAFile'));
    const register = registerNames.find((name) => name === values.register) ?? 'people';
    const dateOrder = (['dmy', 'mdy'] as const).find((one) => one === values.dateOrder);
    const options = {
      replace: `${values.mode === 'replace'}` as const,
      ...given(values, 'sheet', 'encoding'),
      ...(dateOrder && { dateOrder }),
    };
    const request = { register, file, options };
    try {
      const result = await importRegister(request);
      if (!result.customers) return { request, result, isStored: false };
    } catch (error) {
      if (register !== 'customers' || !problemOf(error)?.errors?.some(isQuestion)) throw error;
    }
    setWorkbook(request);
    return undefined;
  };
  const restart = (): void => {
    setStep(undefined);
    setFile(null);
  };
  if (workbook) return <WorkbookImport initially={workbook} />;
  if (step === undefined)
    return (
      <Stack maw={800}>
        <FieldsForm form={form} button={t('registerImport.preview')} send={preview} onDone={setStep} />
      </Stack>
    );
  return (
    <Stack maw={800}>
      {step.isStored ? <Alert role="status">{t('registerImport.done')}</Alert> : null}
      <RegisterResult result={step.result} />
      {step.isStored ? (
        <Group>
          <Button variant="default" onClick={restart}>
            {t('registerImport.again')}
          </Button>
        </Group>
      ) : (
        <FieldsForm
          form={{
            fields: [{ kind: 'line', name: 'reason', label: reason }],
            bodyOf: (values) => ({ reason: values.reason ?? '' }),
          }}
          button={t('common.import')}
          send={(body) => importRegister(step.request, body.reason)}
          onDone={(result) => {
            setStep({ ...step, result, isStored: true });
            // Names from the registers appear on most pages.
            void client.invalidateQueries();
          }}
          onBack={restart}
        />
      )}
    </Stack>
  );
};
