export { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
