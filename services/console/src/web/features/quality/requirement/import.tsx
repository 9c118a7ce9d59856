import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { requirementMessages } from '@perennial/features/quality/requirement/messages';
import { requirementTemplate } from '@perennial/features/quality/requirement/sheet/template';
import { api, reasonHeader } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { download } from '../../../parts/download.ts';
import { FileImport, typeOf } from '../../customers/register/index.ts';
import { ImportResult } from './saved.tsx';

export const ImportRequirements = ({ product }: { product: string }) => {
  const [r, locale, { customer }] = [useMessages(requirementMessages), useLocale(), useMe()];
  const [opened, { open, close }] = useDisclosure();
  const saveTemplate = () =>
    download('requirements.csv', requirementTemplate(locale, customer !== undefined), 'text/csv');
  return (
    <>
      <Button size="xs" variant="default" onClick={open}>
        {r('import')}
      </Button>
      <Dialog opened={opened} onClose={close} title={r('import')} size="xl" closeOnClickOutside={false}>
        <FileImport
          accept=".xlsx,.csv,.tsv,.txt,.yaml,.yml,.json"
          send={({ file }, dryRun) =>
            api.post('/v1/requirements/import', {
              query: { product, dryRun: `${dryRun}` },
              body: file,
              // The file was not made from a stored version.
              ifMatch: undefined,
              headers: {
                'Content-Type': typeOf(file),
                ...reasonHeader(r('importReason', { name: file.name })),
              },
            })
          }
          render={(result) => <ImportResult {...result} />}
          actions={
            <Button size="xs" variant="subtle" ml="auto" onClick={saveTemplate}>
              {r('template')}
            </Button>
          }
        />
      </Dialog>
    </>
  );
};
