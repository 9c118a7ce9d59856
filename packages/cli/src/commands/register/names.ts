/** The names of the registers. Only their type is imported, because the domain's module would load its validators. */

import { Argument } from '@commander-js/extra-typings';
import { keysOf } from '@perennial/cli-kit/options/body';
import type { RegisterName } from '@perennial/domain/customers/register/schema';

const names = {
  customers: true,
  sites: true,
  modules: true,
  interfaces: true,
  changes: true,
  groups: true,
  people: true,
  rotas: true,
  webhooks: true,
  freezes: true,
  'version-plans': true,
  synonyms: true,
  'alert-severities': true,
} satisfies Record<RegisterName, true>;

export const registerArgument = () => new Argument('<register>').choices(keysOf(names));
