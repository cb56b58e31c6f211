/** The drawings of name resolution, by name. */
import type { Figures } from '../../views/figure/parts.ts';
import { Caches } from './caches-figure.tsx';
import { Lookup } from './lookup-figure.tsx';

export const figures: Figures = { lookup: Lookup, caches: Caches };
