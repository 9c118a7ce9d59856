/** A small customization, from the request to the customer's acceptance. */

/** `estimated` and `delivered` wait for the customer's agreement. */
export const customizationStates = [
  'requested',
  'estimated',
  'approved',
  'delivered',
  'accepted',
  'withdrawn',
] as const;
export type CustomizationState = (typeof customizationStates)[number];

export const agreementChannels = ['paper', 'phone', 'wecom', 'email', 'in-person'] as const;

/** The vendor's own record that the customer agreed. `name` is who agreed, and `by` who recorded it. */
export type Agreement = {
  via: (typeof agreementChannels)[number];
  name?: string | undefined;
  by: { id: string; name: string };
  at: number;
};

/** `price` is in minor units, before the tax of `contract`. Priced work uses no allowance. */
type Price = {
  price?: number | undefined;
  currency?: string | undefined;
  contract?: string;
  taxMilliPct?: number | undefined;
};

type Submitted = {
  /** Priced work may have none. */
  hours?: number | undefined;
  note: string;
  by: { id: string; name: string };
  at: number;
  approval?: string | undefined;
  agreed?: Agreement;
};

export type Customization = {
  tenant: string;
  customer: string;
  no: string;
  site: string;
  title: string;
  description: string;
  state: CustomizationState;
  /** The service request that ordered it, and that draws in its place. */
  ticket?: string | undefined;
  /** `draw` names what it holds of the contract. */
  estimate?: (Submitted & Price & { product?: string | undefined; dueOn: string; draw: string }) | undefined;
  /** `worksWith`: the product versions with which it works. */
  delivery?: (Submitted & { worksWith?: string | undefined }) | undefined;
  /** Why the last estimate or delivery was not signed, or why it was withdrawn. */
  remark?: string | undefined;
  acceptedAt?: number;
  openedAt: number;
  openedBy: string;
  rev: number;
};

export const customizationSubject = 'customization';

/** The states in which each step is possible. */
export const customizationSteps = {
  estimate: ['requested', 'estimated', 'approved'],
  agree: ['estimated', 'delivered'],
  deliver: ['approved'],
  withdraw: ['requested', 'estimated', 'approved', 'delivered'],
} as const satisfies Record<string, readonly CustomizationState[]>;
export type CustomizationStep = keyof typeof customizationSteps;

export const mayTake = (step: CustomizationStep, state: CustomizationState): boolean =>
  customizationSteps[step].some((one) => one === state);
