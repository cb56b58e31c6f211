import { expect, it } from 'vitest';
import { editText } from '../../../../src/core/scenario/text/edit-text.ts';
import { parseExactText } from '../../../../src/core/scenario/text/exact-text.ts';
import { catalog, protocols } from '../../../../src/protocols/catalog.ts';

it('reads every gallery run and try without repairs, as the first load must', () => {
  const texts = protocols
    .flatMap(({ gallery }) => gallery)
    .flatMap(({ text, tries }) => [[], ...tries.map(({ edit }) => edit)].map((edit) => editText(text, edit)));
  expect(texts.length).toBeGreaterThan(100);
  expect(texts.filter((text) => !text.ok || !parseExactText(text.value, catalog).ok)).toEqual([]);
});
