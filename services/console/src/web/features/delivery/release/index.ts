export { releasesQuery, saveRelease, uploadArtefact } from './queries.ts';
