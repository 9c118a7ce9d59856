/** Opaque S/MIME (RFC 8551, RFC 5652). The signature is not checked, and so does not verify the sender. */
import { maxMailBytes } from '@perennial/domain/desk/channel/kinds/email';
import { Constructed, fromBER, ObjectIdentifier, OctetString } from 'asn1js';
import { ClosedContainer } from './port.ts';

const signedData = '1.2.840.113549.1.7.2';
const envelopedData = ['1.2.840.113549.1.7.3', '1.2.840.113549.1.9.16.1.23'];

/** A streaming signer writes the content in pieces of about 1 kB. */
const maxNodes = 50_000;

const childrenOf = (node: unknown): unknown[] => (node instanceof Constructed ? node.valueBlock.value : []);

/** Returns the MIME entity that was signed. @throws ClosedContainer */
export const signedContent = (bytes: Buffer): Buffer => {
  const { offset, result } = fromBER(bytes, { copyInput: false, maxContentLength: maxMailBytes, maxNodes });
  const [type, content] = offset < 0 ? [] : childrenOf(result);
  const oid = type instanceof ObjectIdentifier ? type.getValue() : '';
  if (envelopedData.includes(oid)) throw new ClosedContainer('encrypted');
  const [_version, _algorithms, encapsulated] = childrenOf(childrenOf(content)[0]);
  const [octets] = childrenOf(childrenOf(encapsulated)[1]);
  if (oid !== signedData || !(octets instanceof OctetString)) throw new ClosedContainer();
  return Buffer.from(octets.getValue());
};
