/** Formats translated messages. It is loaded with a language, so English visitors get no message parser. */

import { IntlMessageFormat } from 'intl-messageformat';
import { Said, say, type Words } from './say.ts';
import type { Catalog, Parameter, Translations } from './translations.ts';

type Text = (...values: readonly unknown[]) => Words;

export function createCatalog(translations: Translations): Catalog {
  const byKey = new Map(Object.entries(translations.texts));
  return {
    ...translations,
    add(more) {
      for (const [key, text] of Object.entries(more)) byKey.set(key, text);
    },
    localize(key, english) {
      const text = byKey.get(key);
      if (typeof text !== 'object') return typeof english === 'string' ? text : undefined;
      // The build found this key at a function of a file of texts.
      return Object.assign(formatter(...text, translations.language, english as Text), { english });
    },
  };
}

/** A message that is ill-formed or names an unknown value gives the English text. `tests/strings/strings.test.ts` finds it. */
function formatter(message: string, parameters: readonly Parameter[], language: string, english: Text): Text {
  let format: IntlMessageFormat | undefined;
  return (...values) => {
    const named = parameters.flatMap((parameter, place) =>
      typeof parameter === 'string'
        ? [[parameter, printable(values[place], language)]]
        : parameter.map((name) => [name, printable(Object(values[place])[name], language)]),
    );
    const original = english(...values);
    try {
      format ??= new IntlMessageFormat(message, language, undefined, { ignoreTag: true });
      const text = String(format.format(Object.fromEntries(named)));
      return typeof original === 'string' ? text : translated(original, say([text]));
    } catch {
      return original;
    }
  };
}

/** The translation gives the words, and the original the data. So every language has the same pictures. */
function translated(original: Said, { text, phrases }: Said): Said {
  const coloured = Object.entries(original.phrases).map(([colour, phrase]) => [
    colour,
    new Said({ ...phrase, text: String(Object(phrases)[colour] ?? '') }),
  ]);
  const inner = original.parts.filter((one) => one !== original.text);
  return new Said({ text, data: original.data, phrases: Object.fromEntries(coloured), parts: [text, ...inner] });
}

/** ICU has no lists. `true`, `null` and `undefined` become words that `select` can name. */
function printable(value: unknown, language: string): string | number {
  if (Array.isArray(value)) return new Intl.ListFormat(language).format(value.map(String));
  return typeof value === 'number' ? value : String(value);
}
