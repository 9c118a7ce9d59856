/** Ticks the services that a contract includes. The value is the API's notation, such as `desk,training=2`. */
import { Checkbox, Fieldset, Group, Input, NumberInput, SimpleGrid } from '@mantine/core';
import { type ServiceKey, serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { useMessages, useT } from '../../../i18n/hooks.ts';

/** The services that are usually sold with a limit, and its unit. Other limits are set on the contract's page. */
const units: Partial<Record<ServiceKey, '' | 'd'>> = {
  operations: '',
  training: '',
  customization: 'd',
  reports: '',
};

export const IncludedServices = ({
  value = '',
  entered = [],
  onChange,
}: {
  value?: string;
  /** Those that stay included. */
  entered?: ServiceKey[];
  onChange: (value: string) => void;
}) => {
  const [t, o] = [useT(), useMessages(onboardingMessages)];
  const entryOf = (key: ServiceKey) => value.split(',').find((one) => one.split('=')[0] === key);
  const set = (key: ServiceKey, entry: string | undefined): void =>
    onChange(serviceKeys.flatMap((one) => (one === key ? entry : entryOf(one)) ?? []).join(','));
  return (
    <Fieldset variant="unstyled" aria-label={o('terms.includes')}>
      <Input.Description mb={6}>{o('terms.includesHint')}</Input.Description>
      <SimpleGrid cols={{ base: 1, sm: 2 }} verticalSpacing={2} maw={640}>
        {serviceKeys.map((key) => {
          const [entry, unit, name] = [entryOf(key), units[key], t(`service.${key}`)];
          const per = o(unit === 'd' ? 'terms.days' : 'terms.times');
          return (
            <Group key={key} gap="xs" mih={30} wrap="nowrap" justify="space-between">
              <Checkbox
                label={name}
                checked={entry !== undefined || entered.includes(key)}
                disabled={entered.includes(key)}
                onChange={() => set(key, entry ? undefined : key)}
              />
              {entry && unit !== undefined ? (
                <NumberInput
                  size="xs"
                  w={108}
                  flex="none"
                  min={1}
                  max={9_999}
                  clampBehavior="strict"
                  allowDecimal={false}
                  allowNegative={false}
                  aria-label={`${name} ${per}`}
                  placeholder={o('terms.unlimited')}
                  rightSection={<Input.Description>{per}</Input.Description>}
                  rightSectionWidth={56}
                  value={/\d+/.exec(entry)?.[0] ?? ''}
                  onChange={(amount) =>
                    set(key, Number(amount) > 0 ? `${key}=${Number(amount)}${unit}` : key)
                  }
                />
              ) : null}
            </Group>
          );
        })}
      </SimpleGrid>
    </Fieldset>
  );
};
