/** The slider for the number of processes. */
import { expect, it } from 'vitest';
import { shownSetting } from '../../../src/app/player/controls/shown-setting.ts';
import { runText } from '../../support/gallery-run.ts';

it.each([
  ['4', 4],
  ['P,Q', undefined],
])('with processes=%s has the value %s', (processes, value) => {
  const run = runText(`vector processes=${processes} duration=10ms`);
  const setting = run.protocol.controls(run.scenario).settings.find((one) => 'count' in one);
  expect(shownSetting(run, setting)?.value).toBe(value);
});
