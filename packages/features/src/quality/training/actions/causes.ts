/** The releases and regulation changes that wait for a document or course to be updated. */
import type { Affects } from '@perennial/domain/delivery/distribution/rules';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { answerTo, type ControlledDocument } from '../../document/rules.ts';
import type { Course } from '../rules.ts';

export type OpenCauses = {
  ofDocument(document: ControlledDocument): string[];
  ofCourse(course: Course): string[];
};

export const openCauses = async (store: Store, scope: Scope): Promise<OpenCauses> => {
  const vendor = vendorOf(scope);
  const [releases, { items }] = await Promise.all([
    store.releases.list(vendor, { state: 'released' }),
    store.regulations.list(vendor),
  ]);
  const all = [
    ...releases.map((one) => ({ cause: `release/${releaseId(one)}`, affects: one.affects })),
    ...items.map(({ id, affects }) => ({ cause: `regulation/${id}`, affects })),
  ];
  const naming = (kind: keyof Affects, id: string): string[] =>
    all.flatMap(({ cause, affects }) => (affects?.[kind].includes(id) ? cause : []));
  return {
    ofDocument: (document) => naming('documents', document.no).filter((cause) => !answerTo(document, cause)),
    ofCourse: ({ id, versions }) =>
      naming('courses', id).filter((cause) => !versions.some(({ causes }) => causes.includes(cause))),
  };
};
