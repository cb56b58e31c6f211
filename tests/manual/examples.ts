/** The code blocks of the manual. */
import { type MarkedToken, marked } from 'marked';
import { exampleKind } from '../../src/prose/example-kind.ts';
import { allPages, type ManualPage } from '../../src/prose/manual-pages.ts';

/** Every token of a page, also those within lists and tables. */
export function tokensOf({ sections }: ManualPage): MarkedToken[] {
  const tokens: MarkedToken[] = [];
  marked.walkTokens(
    sections.flatMap(({ heading, blocks }) => [...heading, ...blocks]),
    (token) => void tokens.push(token as MarkedToken),
  );
  return tokens;
}

export const examples = allPages().flatMap((page) =>
  tokensOf(page)
    .filter((token) => token.type === 'code')
    .map(({ lang = '', text }, index) => ({
      ...exampleKind(lang, text),
      text,
      page: page.name,
      place: `docs/${page.name || 'README'}.md, block ${index + 1}`,
    })),
);

export const examplesIn = (...languages: string[]) => examples.filter(({ language }) => languages.includes(language));
