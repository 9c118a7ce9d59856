import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { useMessages } from '../../../../i18n/hooks.ts';
import { DialogButton } from '../../../../parts/form/dialog-button.tsx';
import { ButtonLink } from '../../../../parts/links.tsx';
import { addPlanContract, usePlanFields, useRegisterContext } from '../../../customers/register/index.ts';
import { EnterTerms } from './enter-terms.tsx';

export const PlanButtons = () => {
  const { t, timeZone } = useRegisterContext();
  const o = useMessages(onboardingMessages);
  const fields = usePlanFields(timeZone);
  return (
    <>
      <ButtonLink to="/service-plans" size="xs" variant="default">
        {o('plans')}
      </ButtonLink>
      <EnterTerms />
      <DialogButton
        label={o('addContract')}
        form={{
          fields: [
            { kind: 'entry', of: 'customers', name: 'customer', label: t('common.customer') },
            ...fields,
          ],
          bodyOf: (values) => ({ ...values, timeZone }),
        }}
        send={addPlanContract}
        changes={[]}
      />
    </>
  );
};
