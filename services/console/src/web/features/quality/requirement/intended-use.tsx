import type { RequirementList } from '@perennial/client/client';
import { requirementMessages } from '@perennial/features/quality/requirement/messages';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useLocale, useLocalized, useMessages, useT } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { Note } from '../../../parts/note.tsx';
import { Passage } from '../../../parts/passage.tsx';
import { Section } from '../../../parts/section.tsx';
import { editable, isTranslated, textFields, translateField } from './bilingual.ts';

export const IntendedUse = ({
  product,
  uses,
}: {
  product: string;
  uses: RequirementList['intendedUses'];
}) => {
  const [t, r, localized, nameOf] = [useT(), useMessages(requirementMessages), useLocalized(), useNameOf()];
  const { can, customer } = useMe();
  const language = useLocale() === 'en' ? 'en' : 'zh';
  const own = uses.find((one) => one.customer === customer);
  const shown = own ?? uses.find((one) => !one.customer);
  const others = uses.filter((one) => one.customer && one !== own);
  const passage = (one: (typeof uses)[number]) => (
    <Passage
      key={one.customer}
      label={one.customer ? (nameOf('customers', one.customer) ?? one.customer) : r('vendorUse')}
    >
      {localized(one.text)}
    </Passage>
  );
  const edit = (
    <DialogButton
      label={r('edit')}
      title={r('intendedUse')}
      submit={r('save')}
      intro={customer && <Note>{r('ownUseHint')}</Note>}
      form={bind(
        [
          ...textFields(r, language, 'text', r('intendedUse'), { optional: true }),
          translateField(r),
          { kind: 'line', name: 'reason', label: t('common.reason'), when: () => own !== undefined },
        ],
        { text: editable(own?.text, language), translate: isTranslated(own?.text) },
      )}
      edits={`intended-use/${customer ? `${product}@${customer}` : product}`}
      send={({ text, reason }, _key, ifMatch) =>
        api.put('/v1/intended-uses', {
          body: { product, text: text ? Object(text) : null, reason: reason?.toString() },
          ifMatch,
        })
      }
      changes={['requirements']}
    />
  );
  return (
    <Section title={r('intendedUse')} actions={can('requirement.write') && edit}>
      {shown ? passage(shown) : <Note>{r('noUse')}</Note>}
      {others.length === 0 ? null : (
        <Fold label={r('customerUses', { n: others.length })}>{others.map(passage)}</Fold>
      )}
    </Section>
  );
};
