/** The `_id` of a row whose own id is unique within its tenant. */
export const tenantKey = (tenant: string, id: string): string => `${tenant}/${id}`;
