import { type ServiceKey, serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import {
  type ObligationKind,
  obligationKinds,
  serviceOfKind,
} from '@perennial/domain/contracts/obligation/rules';
import { yearMessages } from '@perennial/messages/customers/contract-year';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';

/** A kind of obligation, or a service. `training` is both. */
export const categories = [
  'health-check',
  'drill',
  'security-review',
  'assessment',
  'document-review',
  'survey',
  ...serviceKeys,
] as const;
export type Category = (typeof categories)[number];

const isKind = (category: string): category is ObligationKind =>
  obligationKinds.some((kind) => kind === category);

export const countsAs = (category: Category): { service: ServiceKey; kind?: ObligationKind } =>
  isKind(category) ? { service: serviceOfKind[category], kind: category } : { service: category };

export const categoryName = (category: Category, locale: Locale): string =>
  isKind(category) ? yearMessages(locale)(`kind.${category}`) : label(locale, 'service', category);
