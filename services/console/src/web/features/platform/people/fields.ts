/** Fields that the forms for people share. */

import { isCustomerRole, roles } from '@perennial/domain/scope/rules';
import { localDateOf } from '../../../api/user-time.ts';
import type { Translate } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { Choice } from '../../../parts/form/fields.ts';

export const roleChoices = (t: Translate, isStaff: boolean): Choice[] =>
  choicesOf(
    roles.filter((role) => isCustomerRole(role) !== isStaff),
    (role) => t(`role.${role}`),
  );

/** A date in the browser's time zone, which is the one that date fields use. */
export const dateIn = (days: number): string => localDateOf(Date.now() + days * 86_400_000);

/** A grant may last at most 366 days, counted to the end of its last day. */
export const inOneYear = (): string => dateIn(364);
