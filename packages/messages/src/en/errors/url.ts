export const url = {
  'url.scheme': 'The scheme {scheme} is not supported. Use https.',
  'url.noTls': '{host} does not use TLS. Use https, or have {host} listed in {setting}.',
  'url.forbiddenAddress': 'Connections to the address {host} are not allowed.',
  'url.forbiddenHost': '{host} leads to the address {address}, and connections to it are not allowed.',
  'url.noAddress': '{host} does not resolve to any address.',
} as const;
