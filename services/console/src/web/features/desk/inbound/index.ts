export { Original } from './original.tsx';
export { NoOutageButton, OutageReviews } from './review.tsx';
