/**
 * A vendor can make the reason optional for changes to its own records and settings. Access, erasure, regulated
 * records and overriding a check or a clock always need one.
 */

/** Takes the place of a reason that was left out. The audit trail records none. */
export const noReason = '–';

export const ownRecordRoutes: ReadonlySet<string> = new Set([
  'POST /v1/vendor/settings',
  'PUT /v1/vendor/logo',
  'DELETE /v1/vendor/logo',
  'POST /v1/contracts',
  'PUT /v1/contracts/:id/opening',
  'POST /v1/contracts/:id/papers/remove',
  'POST /v1/contracts/:id/payments/reverse',
  'POST /v1/contracts/:id/account-items/reverse',
  'POST /v1/service-plans',
  'POST /v1/service-plans/apply',
  'POST /v1/customers/:id/people/:person',
  'POST /v1/held-customers/release',
  'POST /v1/products',
  'PUT /v1/channels/:id',
  'DELETE /v1/channels/:id',
  'POST /v1/request-types/:no/replace',
  'POST /v1/ticket-rules/:no/replace',
  'POST /v1/saved-replies/:no',
  'POST /v1/improvements/:no',
  'POST /v1/major-incidents/:no',
  'PUT /v1/metric-mappings/:id',
  'DELETE /v1/metric-mappings/:id',
  'PUT /v1/health-check-plans/:id',
  'PUT /v1/survey-plans/:id',
  'PUT /v1/sites/:id/capacity/:resource',
  'PUT /v1/sites/:id/backup-policy',
  'PUT /v1/sites/:id/security-policy',
]);

/** People and webhooks give access, and a freeze is a check. */
export const isOwnRegister = (name: string): boolean => !['people', 'webhooks', 'freezes'].includes(name);
