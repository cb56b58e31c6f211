/** The runs that show what each offered mistake does: the files `ID.mistakes`, and the flaws' gallery runs (docs/dev/rules.md). */
import { assert, present } from '../core/base/assert.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { parseText } from '../core/scenario/text/text.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { folderOf } from './modules.ts';

const FILES = import.meta.glob('./*/*.mistakes', { query: '?raw', import: 'default' });

/** Each has one `rule` line, and no flaw. */
export async function loadMistakeRuns(protocol: ProtocolDefinition): Promise<readonly Scenario[]> {
  const file = (await FILES[`./${folderOf(protocol.id)}/${protocol.id}.mistakes`]?.()) ?? '';
  const ofFlaws = protocol.flaws.flatMap(({ changes = {}, exposedBy }) =>
    Object.entries(changes).map(([id, text]) => `rule ${id} ${JSON.stringify(text)}\nrun ${exposedBy}`),
  );
  return [...file.split('\n\n'), ...ofFlaws].flatMap((block) => readBlock(block, protocol));
}

/** A block has `rule` lines, each of which is tried alone, and either `run PATH` or a scenario. */
function readBlock(block: string, protocol: ProtocolDefinition): readonly Scenario[] {
  const path = /^run (\S+)/m.exec(block)?.[1];
  const text = path
    ? present(
        protocol.gallery.find((one) => one.path === path),
        `run ${path}`,
      ).text
    : block;
  const setting = text.replace(/^(rule|break) .*$/gm, '').trim();
  return (block.match(/^rule .*$/gm) ?? []).map((line) => {
    const read = parseText(`${setting}\n${line}`, () => protocol);
    assert(read.ok, `${line}: ${!read.ok && read.error[0]?.message}`);
    return { ...read.value, title: '', notes: '' };
  });
}
