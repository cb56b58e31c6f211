import { expect } from 'vitest';

/** Types a valid text into the Scenario tab of the page that was loaded last, and applies it. */
export async function applyText(text: string): Promise<void> {
  const { typeText, applyTyped, useTyped } = await import('../../src/app/tools/scenario/typed-text.ts');
  typeText(text, '');
  await applyTyped();
  expect(Object.values(useTyped.getState()).flatMap((typed) => typed?.problems ?? [])).toEqual([]);
}
