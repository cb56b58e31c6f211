/** What a link holds, told without reading it. */

import { splitCode } from '../text/code.ts';
import { decodeFragment } from './fragment.ts';

/** What the part after `#` asks for: nothing, a scenario, a path such as `raft/old-leader-comes-back`, or none of these. */
type LinkKind =
  | { readonly kind: 'empty' }
  | { readonly kind: 'scenario'; readonly version: number }
  | { readonly kind: 'path'; readonly path: string }
  | { readonly kind: 'unknown' };

export function kindOfLink(hash: string): LinkKind {
  const [, version] = /^#?\/?v(\d{1,6})\//.exec(hash) ?? [];
  if (version !== undefined) return { kind: 'scenario', version: Number(version) };
  const [, path] = /^#?\/(.*)$/s.exec(hash) ?? [];
  if (path !== undefined && path !== '') return { kind: 'path', path };
  return { kind: /^#?\/?$/.test(hash) ? 'empty' : 'unknown' };
}

/** Whether a text, a JSON or a link brings code, however it is encoded. */
export function bringsCode(text: string): boolean {
  // An address of two runs side by side holds links that are encoded once more.
  if (/%3B---%3B|["“]code["”]\s*:|\bexport\s+default\b/.test(text)) return true;
  return [text, decodeFragment(text).text].some((form) => splitCode(form).code !== undefined);
}
