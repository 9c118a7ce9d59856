import { msg } from '@perennial/messages/message';
import type { FieldFault } from '../../../errors.ts';
import { memberOf, membersOf, type Salvaged, salvage } from '../../../input/salvage.ts';
import { type ServiceKey, serviceKeys } from '../../entitlement/rules.ts';
import { kindsDrawingOn } from '../../entitlement/service-of.ts';
import { serviceFile } from './schema.ts';

const fields = serviceFile.partial();
type ReadService = Salvaged<ReturnType<typeof fields.parse>>;

/** Factors of 100 are the stored default. They weigh nothing, so they need no business hours. */
const isWeighted = (factors: Record<string, number> = {}): boolean =>
  Object.values(factors).some((factor) => factor !== 100);

const ofService = ({ fields: service, given }: ReadService, key: ServiceKey, path: string): FieldFault[] => {
  const { entitlement, exempt = [] } = service;
  const kinds = kindsDrawingOn(key);
  return [
    ...exempt.flatMap((kind, i) =>
      kinds.includes(kind)
        ? []
        : [
            {
              path: `${path}/exempt/${i}`,
              code: 'unknown',
              ...msg('contract.badExemption', { kind, service: key, kinds }),
            },
          ],
    ),
    ...(service.included === false && given.has('entitlement')
      ? [
          {
            path: `${path}/entitlement`,
            code: 'notIncluded',
            ...msg('contract.excludedEntitlement'),
          },
        ]
      : []),
    ...(entitlement?.unit === 'hours' && isWeighted(entitlement.factors) && !entitlement.hours
      ? [
          {
            path: `${path}/entitlement/hours`,
            code: 'missing',
            ...msg('contract.factorsNeedHours'),
          },
        ]
      : []),
  ];
};

/** Rules across the services of a file: all twelve of the catalogue, and the fields that need each other. */
export const serviceFaults = (value: unknown): FieldFault[] => {
  if (value === undefined) return [];
  const given = new Set(membersOf(value).map(([key]) => key));
  return serviceKeys.flatMap((key) => {
    const path = `/services/${key}`;
    const service = salvage(fields, memberOf(value, key));
    if (service) return ofService(service, key, path);
    return given.has(key)
      ? []
      : [
          {
            path,
            code: 'missing',
            ...msg('contract.serviceMissing', { key }),
          },
        ];
  });
};
