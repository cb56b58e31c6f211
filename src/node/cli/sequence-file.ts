/** Opens a Mermaid or PlantUML sequence diagram for a command, and says what its sheet assumes. */
import { basename } from 'node:path';
import { quote } from '../../core/base/sentences.ts';
import { readSheet } from '../../interop/sequences/sheet/read-sheet.ts';
import type { Picks } from '../../interop/sequences/sheet/unfold.ts';
import { DIAGRAM_FIGURE } from '../../story/figure-titles.ts';
import { InputError, OptionError } from '../api/input-error.ts';
import { type Opened, openText } from '../api/open-scenario.ts';
import type { Arguments } from './command.ts';
import { printError } from './stderr.ts';

export const SEQUENCE_OPTIONS = {
  diagram: { value: 'N', help: 'of a file with several sequence diagrams (default: the first)' },
  branch: { value: 'CHOICE=N', help: 'another branch to draw of an alt or break', repeatable: true },
} as const;

export async function openSequence(name: string, text: string, values: Arguments['values']): Promise<Opened> {
  if (!/^[1-9]\d*$/.test(String(values.diagram ?? 1)))
    throw new OptionError('diagram', `diagram takes a number from 1, not "${values.diagram}"`);
  const picks = readPicks(values.branch);
  const read = readSheet({
    name: basename(name),
    text,
    picks,
    diagram: values.diagram ? Number(values.diagram) - 1 : undefined,
  });
  if (!read.ok) throw new InputError(`${name}: ${read.error}`);
  const { choices, notes, titles, diagram } = read.value;
  const offers = choices.flatMap(({ index, titles, picked }) =>
    titles.flatMap((title, branch) =>
      branch === picked ? [] : `--branch ${index + 1}=${branch + 1} draws ${quote(title)}`,
    ),
  );
  for (const [choice, branch] of Object.entries(picks))
    if (!choices.some(({ index, picked }) => index === Number(choice) && picked === branch))
      throw new OptionError(
        'branch',
        [`branch ${Number(choice) + 1}=${branch + 1} is not among the branches that can be drawn`, ...offers].join(
          '; ',
        ),
      );
  const others =
    titles.length > 1 ? [`this is diagram ${diagram + 1} of ${titles.length}: --diagram N chooses another`] : [];
  for (const note of [notes, ...offers, ...others]) printError(`note: ${note}`);
  return { ...(await openText(read.value.text)), view: { view: DIAGRAM_FIGURE } };
}

function readPicks(written: unknown): Picks {
  const pairs = written === undefined ? [] : String(written).split(',');
  return Object.fromEntries(
    pairs.map((pair) => {
      const [, choice = 1, branch] = /^(?:(\d+)=)?(\d+)$/.exec(pair.trim()) ?? [];
      if (branch === undefined) throw new OptionError('branch', `branch takes two numbers, such as 1=2, not "${pair}"`);
      return [Number(choice) - 1, Number(branch) - 1];
    }),
  );
}
