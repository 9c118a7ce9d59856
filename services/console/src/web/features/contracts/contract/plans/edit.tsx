import type { ServicePlan } from '@perennial/client/client';
import { ownFields, planTermsOf } from '@perennial/domain/customers/service-plan/rules';
import { editYaml, readYaml } from '@perennial/domain/input/yaml/edit';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { api, reasonHeader } from '../../../../api/client.ts';
import { isReasonOptional } from '../../../../api/optional-reasons.ts';
import { useMessages } from '../../../../i18n/hooks.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { documentField, yamlFile } from '../../../../parts/form/document-editor.tsx';
import { given } from '../../../../parts/form/fields.ts';
import { freeId, plansQuery } from '../../../customers/register/index.ts';
import { useTermsContext } from '../edit/context.ts';
import { contractFields } from '../edit/fields.ts';
import { type ContractFile, contractText, toExactModel, toFile } from '../edit/model.ts';

/** With `others`, it adds a plan that starts as a copy of this one. */
export const EditPlan = ({ plan, others }: { plan: ServicePlan; others?: ServicePlan[] }) => {
  const { name: _, nameZh: __, ...terms } = planTermsOf(plan.file);
  const file = terms as ContractFile;
  const context = useTermsContext(file);
  const { t, s } = context;
  const o = useMessages(onboardingMessages);
  const old = others ? undefined : plan;
  const editor = documentField(o('field.plan'), contractText(file), {
    fieldsOf: (edited) =>
      contractFields(context, edited as ContractFile, false).filter(
        ({ name }) => !Object.hasOwn(ownFields, name.split('.')[0] ?? ''),
      ),
    toModel: toExactModel,
    toFile,
  });
  return (
    <DialogButton
      label={o(old ? 'plan.edit' : 'plan.add')}
      submit={o('plan.save')}
      variant={old ? 'default' : 'filled'}
      edits={old && `service-plan/${old.id}`}
      form={{
        fields: [
          { kind: 'line', name: 'name', label: t('common.name'), initially: old?.name, half: true },
          {
            kind: 'line',
            name: 'nameZh',
            label: s('field.nameZh'),
            initially: old?.nameZh,
            optional: true,
            half: true,
          },
          {
            kind: 'line',
            name: 'reason',
            label: t('common.reason'),
            optional: isReasonOptional,
            when: () => old !== undefined,
          },
          editor,
        ],
        bodyOf: (values) => values,
      }}
      send={({ document = '', reason, ...values }, _key, ifMatch) => {
        const edited = readYaml(document);
        const id = old?.id ?? freeId(values.name ?? '', 'plan', others ?? []);
        const body = yamlFile(
          editYaml(document, edited, { ...edited, id, ...given(values, 'name', 'nameZh') }),
        );
        return api.post('/v1/service-plans', {
          body,
          ifMatch,
          headers: { 'Content-Type': body.type, ...reasonHeader(reason || undefined) },
        });
      }}
      changes={plansQuery.queryKey}
    />
  );
};
