export const delivery = {
  'delivery.notParked':
    'Only dead letters (state `parked`) can be replayed. This delivery was sent or is still being retried.',
  'delivery.notFound': 'Delivery {id} does not exist.',
} as const;
