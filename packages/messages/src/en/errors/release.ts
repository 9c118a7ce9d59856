export const release = {
  'release.cycle':
    'These releases depend on each other, so none can be installed first: {cycle}. Widen a version range, or remove a dependency.',
  'release.immutable': 'Release {id} is {state} and its content cannot change. Use a new version number.',
  'release.correctionReason':
    'Release {id} is published with other content. No upgrade uses it yet, so you can correct it by giving a reason.',
  'release.draftNotWithdrawn':
    'Release {id} is a draft and cannot be installed, so there is nothing to withdraw.',
  'release.dependsOnItself':
    'A release cannot depend on its own product. Put the versions it upgrades in `from`.',
  'release.componentName': 'Give the name of the component.',
  'release.cycloneDxVersion': 'Give the CycloneDX version, such as 1.6.',
  'release.components': 'List the components. Use an empty list if there are none.',
  'release.sbomVersion': 'Only SPDX 2 and CycloneDX are supported. Export the SBOM as one of them.',
  'release.notSbom': 'This is not an SBOM. Send a CycloneDX or SPDX 2 document in JSON.',
  'release.oneLanguage': 'Write the text in at least one language: zh or en.',
  'release.sameVersion':
    '{id} is the same version as the existing release {other}. Use that spelling, or another version.',
  'release.versionQuoted': 'Write the version in quotes, such as "1.3.0".',
  'release.versionFormat': 'Use a version such as 7.4, 1.3.0-rc.1, V16.1, 8.1.0.20230608 or 10.0 SP2.',
  'release.rangeQuoted': 'Write the range in quotes, such as ">=1.1.0 <1.3.0".',
  'release.rangeFormat': 'Use a version range, such as ">=1.1.0 <1.3.0", "^1.2.0", or "*" for any version.',
  'release.notFound': 'Release {id} does not exist. Name it as in erp@1.3.0.',
  'release.otherSbom': 'The file names another SBOM ({format} {sha256}). Remove it from the file.',
  'release.idFormat': 'Name a release as product@version.',
  'release.artefactName': 'Use a relative file name, no part of which starts with a dot.',
  'release.noSuchArtefact': 'Release {id} lists no artefact with the SHA-256 {sha256}.',
  'release.wrongPart': 'Send the {length} bytes at offset {offset} next.',
  'release.wrongHash': 'The uploaded file does not have the SHA-256 that the release lists. Upload it again.',
} as const;
