/** Escapes user text for XML. Some characters are not allowed at all, even as references (XML 1.0 §2.2). */

const FORBIDDEN = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** For content and for attributes in double quotes. */
export function escapeXml(text: string): string {
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return withXmlCharacters(escaped.replaceAll('"', '&quot;'));
}

/** Replaces control characters and lone surrogates with U+FFFD. */
export function withXmlCharacters(text: string): string {
  return text.replace(FORBIDDEN, '\ufffd');
}
