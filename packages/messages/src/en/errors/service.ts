export const service = {
  'service.storeUnavailable': 'The store is unavailable. Retry in a few seconds.',
  'service.commitUnknown':
    'The store became unavailable while saving, so the change may or may not be stored. Check the record, or retry with the same Idempotency-Key.',
  'service.temporalUnavailable': 'Temporal is unavailable.',
  'service.workflowTimeout':
    'The workflow service did not respond in time. It is safe to retry with the same Idempotency-Key.',
  'service.jobFailed':
    'The worker failed to do this after several attempts. Retry later with the same Idempotency-Key.',
  'service.workflowMissing':
    'The {what} is open, but its workflow {workflowId} is not running in Temporal. It is normally restarted within two minutes. If not, an operator must run `perennial reconcile`.',
  'service.workflowStarting':
    'The {what} is saved, but its workflow has not started yet. Retry with the same Idempotency-Key.',
  'service.unreachable': 'The {service} service is unreachable. Try again in a moment.',
} as const;
