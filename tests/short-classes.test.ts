import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { withShortClasses } from '../scripts/smaller.ts';

it.each([
  ['one sheet', '{panel:`panel_X-3f`,head:`head_X-3f`,row:`row_X-3f`}', true],
  ['two sheets', '{panel:`panel_Ya3f`,head:`head_Xa3f`,row:`row_Xa3f`}', false],
  ['a class that is composed', '{panel:`panel_Xa3f box_Ya3f`,head:`head_Xa3f`,row:`row_Xa3f`}', false],
])('the first load has the same classes as before it was made smaller: %s', (_, classes, isShortened) => {
  const code = `JSON.stringify(${classes})`;
  const short = withShortClasses(code);
  expect(runInNewContext(short)).toBe(runInNewContext(code));
  expect(!short.includes(classes)).toBe(isShortened);
});
