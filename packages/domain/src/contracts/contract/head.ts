import type { Contract } from './rules.ts';

export type ContractHead = Pick<Contract, 'id' | 'version' | 'customer' | 'title' | 'titleZh' | 'timeZone'>;

/** What a report says of the contract it is about; a title that is not there stays absent. */
export const headOf = ({ id, version, customer, title, titleZh, timeZone }: Contract): ContractHead => ({
  id,
  version,
  customer,
  timeZone,
  ...(title === undefined ? {} : { title }),
  ...(titleZh === undefined ? {} : { titleZh }),
});
