import { readdirSync } from 'node:fs';
import { expect } from '@playwright/test';

/** Matches the addresses of these scripts of the built lab. It fails for a name that the build no longer has. */
export function chunks(...names: string[]): RegExp {
  const pattern = (name: string) => new RegExp(`(?:^|assets/)(?:${name})-[\\w-]{8}\\.js$`);
  const files = readdirSync('dist/assets');
  expect(
    names.filter((name) => !files.some((file) => pattern(name).test(file))),
    'not in dist/assets',
  ).toEqual([]);
  return pattern(names.join('|'));
}
