/** `lightcone COMMAND …`: finds the command, runs it, and sets the exit code. */
import { existsSync } from 'node:fs';
import { closest } from '../../core/base/sentences.ts';
import { InputError, OptionError } from '../api/input-error.ts';
import { flagsIn, parseArguments } from './arguments.ts';
import { EXIT, type Page } from './command.ts';
import { COMMANDS } from './commands.ts';
import { commandHelp, mainHelp, versionText } from './help.ts';
import { clearProgress, printError } from './stderr.ts';
import { print } from './write-out.ts';

export async function main(args: readonly string[], page: Page): Promise<void> {
  // The reader of a pipe may close it early, as `head` does.
  for (const stream of [process.stdout, process.stderr])
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
    });
  try {
    process.exitCode = await run(args, page);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    printError(`${error instanceof OptionError ? '--' : ''}${error.message}`);
    process.exitCode = EXIT.badInput;
  } finally {
    clearProgress();
  }
}

async function run(args: readonly string[], page: Page): Promise<number> {
  const [name = 'serve', ...rest] = args;
  if (name === 'help' && rest[0] !== undefined) return run([rest[0], '--help'], page);
  if (['help', '--help', '-h'].includes(name)) return show(mainHelp());
  if (name.startsWith('-')) return run(['serve', ...args], page);
  const entry = COMMANDS.find(([other]) => other === name);
  if (entry === undefined) throw new InputError(unknownCommand(name));
  const [, summary, load] = entry;
  const flags = flagsIn(rest);
  if (flags.includes('--version')) return show(versionText());
  const { command } = await load();
  if (flags.includes('--help') || flags.includes('-h')) return show(commandHelp(name, summary, command));
  return command.run(parseArguments(rest, command.options), page);
}

function show(text: string): number {
  print(`${text}\n`);
  return EXIT.ok;
}

function unknownCommand(word: string): string {
  const names = COMMANDS.map(([name]) => name);
  const meant = closest(word, names);
  if (meant !== undefined) return `"${word}" is not a command: did you mean ${meant}?`;
  if (existsSync(word) || /#|:\/\//.test(word)) return `name a command before "${word}", such as serve or simulate`;
  return `"${word}" is not a command (${names.join(', ')})`;
}
