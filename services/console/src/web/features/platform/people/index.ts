export { AddPerson } from './add.tsx';
export { RequestErasure } from './erasure/request.tsx';
export { PersonPage } from './page.tsx';
export { peopleQuery } from './queries.ts';
export { People } from './tab.tsx';
