/** The import and export buttons of a register. */
import { Button, Menu } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { setupMessages } from '@perennial/messages/platform/setup';
import { IconDownload, IconUpload } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { Dialog } from '../../../parts/dialog.tsx';
import { download } from '../../../parts/download.ts';
import { csvOf } from './export.ts';
import { rowsQuery } from './rows.ts';
import { RegisterImport } from './tab.tsx';

export const Transfer = ({ register }: { register: RegisterName }) => {
  const t = useT();
  const s = useMessages(setupMessages);
  const { can } = useMe();
  const [opened, { open, close }] = useDisclosure();
  const rows = useQuery(rowsQuery(register)).data?.items;
  return (
    <>
      {can('register.write') ? (
        <Button
          size="xs"
          variant="default"
          leftSection={<IconUpload size={16} stroke={1.75} />}
          onClick={open}
        >
          {t('common.import')}
        </Button>
      ) : null}
      <Dialog
        opened={opened}
        onClose={close}
        size="lg"
        title={s('transfer.importTitle', { register: t(`register.${register}`) })}
      >
        <RegisterImport register={register} />
      </Dialog>
      <Menu withinPortal={false}>
        <Menu.Target>
          <Button
            size="xs"
            variant="default"
            disabled={!rows?.length}
            leftSection={<IconDownload size={16} stroke={1.75} />}
          >
            {s('transfer.export')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          <Menu.Item onClick={() => download(`${register}.csv`, csvOf(rows ?? []), 'text/csv')}>
            {s('transfer.csv')}
          </Menu.Item>
          <Menu.Item
            onClick={() => download(`${register}.json`, JSON.stringify(rows, null, 2), 'application/json')}
          >
            {s('transfer.json')}
          </Menu.Item>
        </Menu.Dropdown>
      </Menu>
    </>
  );
};
