export const compatibility = {
  'compatibility.draft': 'Release {id} is a draft.',
  'compatibility.withdrawn': 'Release {id} is withdrawn.',
  'compatibility.notInstalled': 'According to the master data, {site} does not have {product}.',
  'compatibility.alreadyInstalled': '{site} already has {product} {version}.',
  'compatibility.from': '{site} has {product} {now}, but {version} upgrades only from {from}.',
  'compatibility.platformUnknown': 'The {name} version of {site} is unknown, and {range} is required.',
  'compatibility.platform': '{site} has {name} {version}, but {range} is required.',
  'compatibility.dependency': '{site} needs {product} {range} first. Installed: {now}.',
  'compatibility.interfaceUndeclared':
    '{site} has the {kind} interface {id}, but the release does not declare support for {kind}.',
  'compatibility.interfaceUnknown':
    'The version of the {kind} interface {id} of {site} is unknown, and {range} is required.',
  'compatibility.interface':
    'The {kind} interface {id} of {site} has version {version}, but {range} is required.',
  'compatibility.customizationUnknown':
    'It is unknown which versions the customization {id} of {site} works with.',
  'compatibility.customization': 'The customization {id} of {site} works only with {product} {worksWith}.',
  'compatibility.training': 'Nobody at {site} has taken the course {course}.',
} as const;
