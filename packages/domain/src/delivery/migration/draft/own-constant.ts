/** Whether a column's constant is likely to belong to one customer, as a tenant's ID or an opening date does. */
export const isOwnConstant = (column: string, value: string): boolean =>
  /tenant|(?<![a-z])(org|book|corp)|company|账套|租户|组织|公司/i.test(column) ||
  /^\d{4}-\d\d-\d\d$/.test(value);
