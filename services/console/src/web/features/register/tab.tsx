/** Imports a file into a register: first a preview, then, with a reason, the import itself. */
import { Alert, Button, Group, Stack } from '@mantine/core';
import type { RegisterName } from '@perennial/domain/register/schema';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { type Form, given, type Values } from '../../parts/form/fields.ts';
import { FieldsForm } from '../../parts/form/form.tsx';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';
import { adminWords } from '../admin/words.ts';
import { type RegisterImport as Import, type ImportResult, importRegister } from './queries.ts';
import { RegisterResult } from './result.tsx';

const registerNames = words({
  'people': ['人员', 'People'],
  'groups': ['维护组', 'Groups'],
  'rotas': ['值班表', 'Rotas'],
  'customers': ['客户', 'Customers'],
  'sites': ['站点', 'Sites'],
  'modules': ['模块', 'Modules'],
  'interfaces': ['接口', 'Interfaces'],
  'changes': ['变更记录', 'Changes'],
  'freezes': ['冻结期', 'Freezes'],
  'version-plans': ['版本计划', 'Version plans'],
  'alert-severities': ['告警级别映射', 'Alert severities'],
  'webhooks': ['Webhook', 'Webhooks'],
});

const said = words({
  register: ['导入内容', 'Register'],
  file: ['文件（CSV、Excel、YAML 或 JSON）', 'File (CSV, Excel, YAML or JSON)'],
  mode: ['已有的行', 'Existing rows'],
  merge: ['只更新文件中的列', 'Change only the columns in the file'],
  replace: ['整行替换', 'Replace whole rows'],
  sheet: ['工作表（默认第一个可见的）', 'Sheet (default: the first visible one)'],
  encoding: ['文件编码（无法识别时填写）', 'Encoding (if it is not detected)'],
  dateOrder: ['05/01/2026 表示', '05/01/2026 means'],
  dmy: ['1 月 5 日', '5 January'],
  mdy: ['5 月 1 日', '1 May'],
  noFile: ['请选择文件', 'Choose a file'],
  preview: ['预览', 'Preview'],
  apply: ['导入', 'Import'],
  done: ['导入完成', 'Imported'],
  again: ['导入其他文件', 'Import another file'],
});

export const RegisterImport = () => {
  const w = useWords(said);
  const names: Record<RegisterName, string> = useWords(registerNames);
  const { reason } = useWords(adminWords);
  const client = useQueryClient();
  const [file, setFile] = useState<File | null>(null);
  const [step, setStep] = useState<{ request: Import; result: ImportResult; isStored: boolean }>();
  const registers = Object.keys(names).filter((name): name is RegisterName => name in names);
  const choices = (...values: ('merge' | 'replace' | 'dmy' | 'mdy')[]) =>
    values.map((value) => ({ value, label: w[value] }));
  const form: Form<Values> = {
    fields: [
      {
        kind: 'pick',
        name: 'register',
        label: w.register,
        choices: registers.map((value) => ({ value, label: names[value] })),
        initially: 'people',
        half: true,
      },
      {
        kind: 'file',
        name: 'upload',
        label: w.file,
        accept: '.csv,.tsv,.txt,.xlsx,.json,.yaml,.yml',
        onFile: setFile,
        half: true,
      },
      {
        kind: 'choice',
        name: 'mode',
        label: w.mode,
        choices: choices('merge', 'replace'),
        initially: 'merge',
      },
      { kind: 'line', name: 'sheet', label: w.sheet, optional: true, half: true },
      { kind: 'line', name: 'encoding', label: w.encoding, optional: true, half: true },
      {
        kind: 'pick',
        name: 'dateOrder',
        label: w.dateOrder,
        choices: choices('dmy', 'mdy'),
        optional: true,
        half: true,
      },
    ],
    bodyOf: (values) => values,
  };
  const preview = async (values: Values) => {
    if (!file) throw new Error(w.noFile);
    const register = registers.find((name) => name === values.register) ?? 'people';
    const options = {
      replace: `${values.mode === 'replace'}`,
      ...given(values, 'sheet', 'encoding', 'dateOrder'),
    };
    const request = { register, file, options };
    return { request, result: await importRegister(request), isStored: false };
  };
  const restart = (): void => {
    setStep(undefined);
    setFile(null);
  };
  if (step === undefined)
    return (
      <Stack maw={800}>
        <FieldsForm form={form} button={w.preview} send={preview} onDone={setStep} />
      </Stack>
    );
  return (
    <Stack maw={800}>
      {step.isStored ? <Alert role="status">{w.done}</Alert> : null}
      <RegisterResult result={step.result} />
      {step.isStored ? (
        <Group>
          <Button variant="default" onClick={restart}>
            {w.again}
          </Button>
        </Group>
      ) : (
        <FieldsForm
          form={{
            fields: [{ kind: 'line', name: 'reason', label: reason }],
            bodyOf: (values) => ({ reason: values.reason ?? '' }),
          }}
          button={w.apply}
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
