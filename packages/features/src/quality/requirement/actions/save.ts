import { type FieldFault, invalid, invalidField } from '@perennial/domain/errors';
import type { Change } from '@perennial/domain/platform/audit/rules';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Bilingual, RequirementSpec } from '@perennial/domain/quality/requirement/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { hashOf } from '@perennial/store/core/hash';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import { someOf } from '@perennial/tabular/grid';
import type { UseCaseDeps } from '../../../deps.ts';
import { visibleRequirements } from '../queries/in-force.ts';
import { knownProducts, knownTo } from '../queries/known.ts';
import type { Writers } from '../queries/transaction.ts';
import type { Requirement } from '../records.ts';
import { type Planned, planChanges, type Request } from '../rules/plan.ts';
import { saveIntendedUse } from './intended-use.ts';
import { ownerNotices } from './notify.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

type SaveRequest = Omit<Request, 'requirements'> & {
  /** A function gets the stored requirements, as they are inside the transaction. */
  requirements: Request['requirements'] | ((stored: Requirement[]) => Request['requirements']);
  intendedUse?: Bilingual;
  reason?: string;
  dryRun?: boolean;
  /** Returns all errors of the request, at their places in it. */
  locate?: (errors: FieldFault[]) => FieldFault[];
};

export type Saved = { items: Planned[]; warnings: Message[]; intendedUse?: Planned['change'] };

/** A customer gets the audit events of its own requirements, so these hold only the hash of a probe. */
const audited = (spec: RequirementSpec): object => ({
  ...spec,
  tests: spec.tests.map((test) =>
    spec.customer && test.kind === 'probe' ? { ...test, probe: hashOf(test.probe) } : test,
  ),
});

const changesIn = ({ old, spec }: Planned): Change[] =>
  old ? changesOf(audited(old.spec), audited(spec)) : [];

const write = async (
  deps: Deps,
  scope: Scope,
  request: SaveRequest,
  items: Planned[],
  { requirements }: Writers,
): Promise<void> => {
  const { product } = request;
  const { created = [], updated = [] } = Object.groupBy(items, ({ change }) => change);
  const openedAt = deps.now();
  if (created.length > 0)
    await requirements.insertAll(
      scope,
      created.map(({ id, spec }) => ({ id, product, customer: spec.customer, spec, openedAt })),
      'added',
    );
  if (updated.length === 0) return;
  const names = someOf(updated.map(({ spec }) => spec.key));
  const reason = requireReason(request.reason, msg('requirement.replaces', { names }));
  const notices = await ownerNotices(deps, scope, { product, reason, updated });
  for (const [i, item] of updated.entries())
    await requirements.update(scope, item.id, (old) => ({
      record: { ...old, spec: item.spec },
      action: 'updated',
      reason,
      changes: changesIn(item),
      deliveries: i === 0 ? notices : [],
    }));
};

/** Staff may start a new product, and get a warning in case it is a typing error. A customer may not. */
export const checkProduct = async ({ store }: Deps, scope: Scope, product: string): Promise<Message[]> => {
  if ((await knownProducts(store, scope)).includes(product)) return [];
  const unknown = msg('requirement.unknownProduct', { product });
  if (scope.customer !== undefined) throw invalidField('/product', 'unknown', unknown);
  return [unknown];
};

const atTopLevel = (errors: FieldFault[]): FieldFault[] =>
  errors.map((one) => ({ ...one, path: one.path.replace(/^\/requirements\/\d+/, '') }));

/** Stores all of the request or nothing. @throws DomainError `request.invalid` with every error. */
export const saveRequirements = async (deps: Deps, scope: Scope, request: SaveRequest): Promise<Saved> => {
  const { store } = deps;
  const { product, requirements: given, intendedUse: text, reason, locate = atTopLevel } = request;
  const [known, aboutProduct] = await Promise.all([
    knownTo(store, scope),
    checkProduct(deps, scope, product),
  ]);
  const save = async (writers?: Writers): Promise<Saved> => {
    const stored = await visibleRequirements(store, vendorOf(scope), { product });
    const requirements = Array.isArray(given) ? given : given(stored);
    const { items, warnings, errors } = planChanges(scope, { ...request, requirements }, stored, known);
    const located = locate(errors);
    if (located.length > 0) throw invalid(located);
    if (writers) await write(deps, scope, request, items, writers);
    const intendedUse = text && (await saveIntendedUse(deps, scope, { product, text, reason }, writers));
    return { items, warnings: [...aboutProduct, ...warnings], intendedUse };
  };
  return request.dryRun ? save() : store.changeRequirements(scope, product, save);
};
