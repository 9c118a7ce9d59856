/** Creates or amends a contract, by form or from a file. Nothing is saved before its impact has been shown. */
import { Button, FileButton, Stack, Text } from '@mantine/core';
import type { ContractResult, ContractSource } from '@perennial/client/client';
import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import { IconDownload, IconUpload } from '@tabler/icons-react';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useParams, useSearch } from '@tanstack/react-router';
import { useMemo, useState } from 'react';
import { api } from '../../../../api/client.ts';
import { Dialog } from '../../../../parts/dialog.tsx';
import { download } from '../../../../parts/download.ts';
import { documentOf } from '../../../../parts/form/document.ts';
import { documentField, yamlFile } from '../../../../parts/form/document-editor.tsx';
import type { Values } from '../../../../parts/form/fields.ts';
import { FieldsForm, Refusal } from '../../../../parts/form/form.tsx';
import { useStart } from '../../../../parts/form/start.ts';
import { PageTitle } from '../../../../parts/page-title.tsx';
import { Failed, Loading } from '../../../../parts/state.tsx';
import { freeId } from '../../../customers/register/index.ts';
import { type Contract, contractsQuery } from '../queries.ts';
import { useTermsContext } from './context.ts';
import { contractFields } from './fields.ts';
import { type ContractFile, contractText, toExactModel, toFile } from './model.ts';
import { type Application, applyContract, Review } from './review.tsx';

const Editor = ({ source, others }: { source: ContractSource; others: readonly Contract[] }) => {
  const file = source.file as ContractFile;
  const terms = useTermsContext(file);
  const { t, s, c, nameOf } = terms;
  const isNew = source.version === 0;
  const { from, renewal } = useSearch({ strict: false });
  const newHint = renewal ? 'terms.renewalHint' : 'terms.newHint';
  const [step, setStep] = useState<{ application: Application; preview: ContractResult }>();
  const { forCustomer } = useStart();
  const text = useMemo(
    () => contractText(isNew && forCustomer ? { ...file, customer: forCustomer } : file),
    [file, isNew, forCustomer],
  );
  const editor = documentField(c('contract'), text, {
    fieldsOf: (edited) => contractFields(terms, edited as ContractFile, isNew),
    toModel: toExactModel,
    toFile,
  });
  const preview = async (application: Application) => ({
    application,
    preview: await applyContract(application, true),
  });
  const upload = useMutation({
    mutationFn: async (chosen: File) => {
      const next = await preview({ file: documentOf(chosen) });
      // The file's id decides which contract is saved, whichever page it was uploaded on.
      const found = next.preview.contract.id;
      if (!isNew && found !== file.id)
        throw new Error(s('terms.otherContract', { found, id: String(file.id) }));
      if (isNew && others.some(({ id }) => id === found)) throw new Error(s('terms.exists', { found }));
      return next;
    },
    onSuccess: setStep,
  });

  const applicationOf = (values: Values): Application => {
    const edited = readYaml(values.document ?? '');
    if (!isNew && edited.id !== file.id)
      throw new Error(s('terms.otherContract', { found: String(edited.id), id: file.id }));
    const [customer, year] = [String(edited.customer), String(edited.from).slice(0, 4)];
    const title =
      (edited.title ?? edited.titleZh)
        ? undefined
        : `${nameOf('customers', customer)?.slice(0, 190)} ${year}`;
    const named = isNew
      ? { id: freeId(`${customer} ${year}`, 'contract', others), title, ...edited }
      : edited;
    return {
      file: yamlFile(editYaml(values.document ?? '', edited, named)),
      basedOn: source.version,
      editedFrom: source.editedFrom,
      effectiveFrom: values.effectiveFrom || undefined,
    };
  };

  return (
    <Stack maw={940}>
      <PageTitle
        title={
          isNew ? t('contract.new') : s('terms.amendTitle', { id: nameOf('contracts', file.id) ?? file.id })
        }
        actions={
          <>
            <Button
              size="xs"
              variant="default"
              leftSection={<IconDownload size={16} stroke={1.75} />}
              onClick={() =>
                download(`${file.id ?? 'contract'}.json`, JSON.stringify(file, null, 2), 'application/json')
              }
            >
              {s('terms.download')}
            </Button>
            <FileButton
              key={upload.submittedAt}
              accept=".yaml,.yml,.json"
              onChange={(chosen) => chosen && upload.mutate(chosen)}
            >
              {(props) => (
                <Button
                  {...props}
                  size="xs"
                  variant="default"
                  loading={upload.isPending}
                  leftSection={<IconUpload size={16} stroke={1.75} />}
                >
                  {s('terms.upload')}
                </Button>
              )}
            </FileButton>
          </>
        }
      />
      <Text size="sm" c="dimmed" mt={-8}>
        {s(isNew ? newHint : 'terms.amendHint')}
      </Text>
      {upload.error ? <Refusal error={upload.error} /> : null}
      <FieldsForm
        sticky
        form={{
          fields: [
            {
              kind: 'date',
              name: 'effectiveFrom',
              label: s('terms.effectiveFrom'),
              hint: s('terms.effectiveHint'),
              optional: true,
              initially: from,
              when: () => !isNew,
            },
            editor,
          ],
          bodyOf: applicationOf,
        }}
        button={s('terms.review')}
        keepDraft
        edits={isNew ? undefined : `contract/${file.id}`}
        changes={['contract-source']}
        send={(application, _key, ifMatch) => preview({ ...application, ifMatch })}
        onDone={setStep}
      />
      <Dialog
        opened={step !== undefined}
        onClose={() => setStep(undefined)}
        title={s('terms.review')}
        size="xl"
      >
        {step ? <Review {...step} others={others} onBack={() => setStep(undefined)} /> : null}
      </Dialog>
    </Stack>
  );
};

/** The template includes every service without limit, which nobody has sold. */
const withoutServices = ({ version, file: { services: _, ...file } }: ContractSource): ContractSource => ({
  version,
  file: { ...file, unentered: ['services', 'obligations'] },
});

export const ContractEditPage = () => {
  const { id } = useParams({ strict: false });
  const { renewal } = useSearch({ strict: false });
  const source = useQuery({
    queryKey: ['contract-source', id, renewal],
    queryFn: () => {
      if (renewal) return api.get('/v1/annual-reviews/{no}/draft', { params: { no: renewal } });
      return id === undefined
        ? api.get('/v1/contract-template').then(withoutServices)
        : api.get('/v1/contracts/{id}/source', { params: { id } });
    },
    // A template or a renewal's draft is only a starting point.
    staleTime: id === undefined ? 'static' : Number.POSITIVE_INFINITY,
    gcTime: 0,
  });
  const others = useQuery(contractsQuery);
  if (source.data && others.data) return <Editor key={id} source={source.data} others={others.data} />;
  const error = source.error ?? others.error;
  return error ? <Failed error={error} /> : <Loading />;
};
