import type { ContractDraft } from './rules.ts';

/** A stored contract as a file that can be applied again. An excluded service is stored with a default entitlement, which a file must not have. */
export const writableFile = ({ services, ...draft }: ContractDraft): Record<string, unknown> => ({
  ...draft,
  ...(services && {
    services: Object.fromEntries(
      Object.entries(services).map(([key, { entitlement, ...service }]) => [
        key,
        service.included ? { ...service, entitlement } : service,
      ]),
    ),
  }),
});
