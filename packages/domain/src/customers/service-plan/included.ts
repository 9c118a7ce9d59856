/** The short notation for what a contract includes: `desk,training=2,customization=5d`. Amounts are for one year. */
import { z } from 'zod';
import type { ServicesFile } from '../../contracts/contract/service/schema.ts';
import { eachService } from '../../contracts/entitlement/each-service.ts';
import { serviceKeys } from '../../contracts/entitlement/rules.ts';
import { rule } from '../../input/rule.ts';

const entry = new RegExp(`^(${serviceKeys.join('|')})(?:=([1-9]\\d{0,4})([dh])?)?$`);

const entriesOf = (text: string) => text.split(/[,，]/).map((one) => entry.exec(one.trim()));

export const includedText = z
  .string()
  .max(400)
  .refine(
    (text) => {
      const keys = entriesOf(text).map((one) => one?.[1]);
      return !keys.includes(undefined) && new Set(keys).size === keys.length;
    },
    rule('servicePlan.badIncludes', { services: serviceKeys.join(', ') }),
  )
  .describe(
    'The included services, with yearly limits in items, days or hours: `desk,training=2,customization=5d`',
  );

/** Nobody has said that other work is refused, or what it costs: it is counted, and priced case by case. */
export const includedServices = (text: string): ServicesFile => {
  const entries = entriesOf(text);
  return eachService((key): ServicesFile[typeof key] => {
    const [listed, , amount, letter] = entries.find((one) => one?.[1] === key) ?? [];
    if (!listed) return { included: false, atZero: 'bill' };
    if (!amount) return { included: true, atZero: 'bill' };
    const unit = letter === 'h' ? 'hours' : letter === 'd' ? 'days' : 'count';
    return { included: true, entitlement: { unit, amount: Number(amount), per: 'year' }, atZero: 'bill' };
  });
};

/** A listed service keeps its rate, and its limit unless the text gives one. */
export const withIncluded = (entered: ServicesFile, text: string): ServicesFile => {
  const listed = includedServices(text);
  const added = serviceKeys
    .filter((key) => listed[key]?.included)
    .map((key) => {
      const { entitlement } = listed[key] ?? {};
      const old = entered[key];
      return [
        key,
        old?.included
          ? { ...old, ...(entitlement && { entitlement }) }
          : { ...old, entitlement, ...listed[key] },
      ];
    });
  return { ...entered, ...Object.fromEntries(added) };
};
