/**
 * Encodes scenario text for a URL fragment: line breaks as `;`, spaces as `_`, and unsafe characters percent-encoded.
 */

/** Everything except the characters that survive all browsers, chat programs and email clients. */
const UNSAFE = /[^A-Za-z0-9.,/:@=*+\n -]/gu;
const ESCAPES = /(?:%[0-9A-Fa-f]{2})+/g;

export interface DecodedFragment {
  readonly text: string;
  /** The first invalid percent escape, if any. It stays undecoded in `text`. */
  readonly malformed: string | undefined;
}

export function encodeFragment(text: string): string {
  return text.replace(UNSAFE, encodeCharacter).replaceAll('\n', ';').replaceAll(' ', '_');
}

export function decodeFragment(fragment: string): DecodedFragment {
  let malformed = /%(?![0-9A-Fa-f]{2}).{0,2}/.exec(fragment)?.[0];
  const text = fragment
    .replace(/;/g, '\n')
    .replace(/_/g, ' ')
    .replace(ESCAPES, (escapes) => {
      try {
        return decodeURIComponent(escapes);
      } catch {
        malformed ??= escapes;
        return escapes;
      }
    });
  return { text, malformed };
}

function encodeCharacter(character: string): string {
  // A lone surrogate cannot be encoded, so it becomes U+FFFD.
  if (/\p{Surrogate}/u.test(character)) return '%EF%BF%BD';
  const code = character.charCodeAt(0);
  // `encodeURIComponent` would leave some ASCII punctuation unescaped.
  return code < 0x80 ? `%${code.toString(16).toUpperCase().padStart(2, '0')}` : encodeURIComponent(character);
}
