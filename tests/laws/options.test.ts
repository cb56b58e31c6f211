import { expect, it } from 'vitest';
import { protocols } from '../support/tested-protocols.ts';

// A count that does not say `integer` would be a duration of a few µs.
it.each(protocols)('the options of $id have fallbacks within their bounds', ({ options }) => {
  const outside = options.filter(
    (option) => 'min' in option && [option.fallback].flat().some((value) => value < option.min || value > option.max),
  );
  expect(outside).toEqual([]);
});
