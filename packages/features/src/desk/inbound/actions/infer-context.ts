/** Completes a new ticket's site, module, impact and affected data, and says where each came from. */

import type { Customer, Module, Site } from '@perennial/domain/customers/register/schema';
import type { InboundMessage, Sender, TicketFacts } from '@perennial/domain/desk/inbound/rules';
import { impactIn } from '@perennial/domain/desk/ticket/context/read-impact';
import { moduleIn, sitesIn } from '@perennial/domain/desk/ticket/context/read-names';
import { affectedDataIn, numbersLike } from '@perennial/domain/desk/ticket/context/read-numbers';
import { type FieldSource, type FieldSources, sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Impact, impacts } from '@perennial/domain/desk/ticket/rules';
import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { choicesOf } from '../../ticket/queries/choices.ts';
import { vendorScope } from './deps.ts';

type Clues = {
  message: InboundMessage;
  sender: Sender;
  customer: Customer;
  facts: TicketFacts;
  followUp?: TicketRecord | undefined;
};

type Sourced<Value> = [value: Value, source: FieldSource];

const onlyOne = <T>(all: readonly T[]): T | undefined => (all.length === 1 ? all[0] : undefined);
const textOf = ({ subject = '', text }: InboundMessage): string => `${subject}\n${text}`;

const inherited = ({ followUp }: Clues, field: 'site' | 'module'): string | undefined =>
  followUp && sourceOf(followUp, field) !== 'unknown' ? followUp[field] : undefined;

/** `isCovered`: whether a contract is in force for the site. */
const siteOf = (
  clues: Clues,
  sites: readonly Site[],
  isCovered: (site: Site) => boolean,
): Sourced<string> => {
  const { message, sender, customer, facts } = clues;
  if (facts.site) return [facts.site, 'stated'];
  const withId = (id: string | undefined): Site | undefined => sites.find((one) => one.id === id);
  const named = sitesIn(textOf(message), sites, customer.name);
  const productive = sites.filter(({ staging }) => !staging);
  // The ERP's signed token says where its user is.
  const certain = onlyOne(sites) ?? withId(message.from.identity?.site) ?? onlyOne(productive);
  const usual = withId(inherited(clues, 'site')) ?? withId(sender.site);
  const likely = named.length > 0 ? onlyOne(named) : usual;
  if (certain && named.length < 2 && (likely ?? certain) === certain) return [certain.id, 'stated'];
  if (likely) return [likely.id, 'inferred'];
  const guesses = [
    usual ?? [],
    named.length > 0 ? named : [withId(customer.ticketDefaults?.site) ?? [], productive, sites].flat(),
  ].flat();
  const fallback = guesses.find(isCovered) ?? guesses[0];
  if (!fallback) throw invalidField('/site', 'required', msg('inbound.noSite', { customer: customer.id }));
  return [fallback.id, 'unknown'];
};

const moduleOf = (clues: Clues, modules: readonly Module[]): Sourced<string> => {
  const { message, customer, facts } = clues;
  const certain = facts.module ?? onlyOne(modules)?.id;
  if (certain) return [certain, 'stated'];
  const withId = (id: string | undefined): Module | undefined => modules.find((one) => one.id === id);
  const likely =
    withId(inherited(clues, 'module')) ??
    moduleIn(textOf(message), modules) ??
    moduleIn(message.subject ?? '', modules) ??
    onlyOne(modules.filter(({ numberPatterns }) => numbersLike(textOf(message), numberPatterns).length > 0));
  if (likely) return [likely.id, 'inferred'];
  const fallback = withId(customer.ticketDefaults?.module) ?? modules[0];
  if (!fallback) throw invalidField('/module', 'required', msg('site.noModules'));
  return [fallback.id, 'unknown'];
};

const impactOf = ({ message, customer, facts }: Clues, isOutage: boolean): Sourced<Impact> => {
  if (facts.impact) return [facts.impact, 'stated'];
  if (isOutage && message.confirmsOutage) return ['site', 'stated'];
  const read = impactIn(textOf(message));
  if (isOutage) return [read === 'module' ? read : 'site', 'inferred'];
  const usual = customer.ticketDefaults?.impact ?? 'user';
  // A guess must not give the ticket a lower level than the default would.
  return read && impacts.indexOf(read) <= impacts.indexOf(usual) ? [read, 'inferred'] : [usual, 'unknown'];
};

export const inferContext = async (
  store: Store,
  clues: Clues,
  isOutage: boolean,
): Promise<{ site: string; module: string; impact: Impact; dataScope?: string; sources: FieldSources }> => {
  const { sites, modulesAt } = await choicesOf(store, vendorScope(clues.message), clues.customer.id);
  const { message, customer } = clues;
  const contracts = await Promise.all(
    sites.map(({ id }) => store.contracts.inForce(vendorScope(message), customer.id, message.receivedAt, id)),
  );
  const [site, siteSource] = siteOf(clues, sites, (one) => contracts[sites.indexOf(one)] !== undefined);
  const [module, moduleSource] = moduleOf(clues, modulesAt(site));
  const [impact, impactSource] = impactOf(clues, isOutage);
  const patterns = modulesAt(site).flatMap(({ numberPatterns = [] }) => numberPatterns);
  const dataScope = affectedDataIn(textOf(clues.message), patterns);
  const sources: FieldSources = { site: siteSource, module: moduleSource, impact: impactSource };
  if (dataScope) sources.dataScope = 'inferred';
  return { site, module, impact, ...(dataScope && { dataScope }), sources };
};
