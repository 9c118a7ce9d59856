/** The fields that say whom and what an article is for. */
import { MultiSelect, NativeSelect, Radio, Stack, TagsInput, TextInput } from '@mantine/core';
import { articleLanguages, visibilities } from '@perennial/domain/desk/article/rules';
import { useEntries } from '../../../../api/directory.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { languageNames } from '../properties.ts';
import type { Content } from '../queries.ts';

type Props = {
  content: Content;
  errorOf: (field: string) => string | undefined;
  set: (change: Partial<Content>) => void;
};

export const PropertyFields = ({ content, errorOf, set }: Props) => {
  const t = useT();
  const modules = useEntries('modules').map(({ id, name }) => ({ value: id, label: name }));
  return (
    <Stack gap="sm">
      <Radio.Group label={t('article.visibility')} value={content.visibility}>
        {visibilities.map((visibility) => (
          <Radio
            key={visibility}
            mt={6}
            value={visibility}
            label={t(`article.visibility.${visibility}`)}
            description={t(`article.visibilityHint.${visibility}`)}
            onChange={() => set({ visibility })}
          />
        ))}
      </Radio.Group>
      <MultiSelect
        label={t('common.module')}
        searchable
        data={modules}
        value={content.modules}
        error={errorOf('modules')}
        onChange={(value) => set({ modules: value })}
      />
      <TextInput
        label={t('common.version')}
        description={t('article.versionsHint')}
        value={content.versions ?? ''}
        error={errorOf('versions')}
        onChange={({ target }) => set({ versions: target.value })}
      />
      <TagsInput
        label={t('article.roles')}
        description={t('article.rolesHint')}
        splitChars={[',', '，', '、']}
        value={content.roles}
        error={errorOf('roles')}
        onChange={(roles) => set({ roles })}
      />
      <NativeSelect
        label={t('article.language')}
        data={articleLanguages.map((value) => ({ value, label: languageNames[value] }))}
        value={content.language}
        onChange={({ target }) => set({ language: target.value === 'en' ? 'en' : 'zh-CN' })}
      />
    </Stack>
  );
};
