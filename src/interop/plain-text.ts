/** Undoes what editors, terminals and web pages do to a text: byte-order marks, line ends, colours and no-break spaces. */
export function plainText(written: string): string {
  return (
    written
      .replaceAll('\ufeff', '')
      .replace(/\r\n?/g, '\n')
      // biome-ignore lint/suspicious/noControlCharactersInRegex: a colour begins with the escape character
      .replace(/\x1b\[[\d;]{0,40}[mK]/g, '')
      .replaceAll('\u00a0', ' ')
  );
}
