/** The text that primes the compression of links. Links of version 1 can be decoded only with exactly these bytes. */
import { primedModelWith } from '../runs/index.ts';

export const primedDocumentModel = primedModelWith('');
