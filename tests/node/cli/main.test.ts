import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { COMMANDS } from '../../../src/node/cli/commands.ts';
import { commandHelp } from '../../../src/node/cli/help.ts';
import { printError, showProgress } from '../../../src/node/cli/stderr.ts';
import { runProgram } from '../../support/run-program.ts';
import { COMMAND, lightcone } from './lightcone.ts';

const { version, scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
const manual = readFileSync('docs/command-line.md', 'utf8');

describe.each(COMMANDS)('%s', (name, summary, load) => {
  it('is also a script of the checkout', () => {
    // `npm test` runs the project's own tests, so that command is `npm run lightcone -- test`.
    const script = name === 'test' ? `${scripts.lightcone} test` : scripts[name];
    expect(script).toBe(`node scripts/lightcone.mjs ${name}`);
  });

  it('has each of its options in its help and in the manual', async () => {
    const { command } = await load();
    const section = manual.split('\n## ').find((text) => text.startsWith(`${name}\n`));
    expect(section).toBeDefined();
    for (const option of Object.keys(command.options)) {
      expect(commandHelp(name, summary, command)).toContain(`\n  --${option} `);
      expect(section).toContain(`--${option}`);
    }
  });
});

describe('lightcone', () => {
  it('lists its commands, and shows help and version in place of any work', () => {
    const { stdout } = lightcone(['--help']);
    for (const [name] of COMMANDS) expect(stdout).toContain(`\n  ${name} `);
    expect(lightcone(['grade', 'missing', '--help'])).toMatchObject({
      ...{ status: 0, stderr: '', stdout: expect.stringContaining('Usage: lightcone grade EXERCISE') },
    });
    expect(lightcone(['--version'])).toEqual({ status: 0, stderr: '', stdout: `${version}\n` });
    expect(lightcone(['verify', '--version']).stdout).toBe(`${version}\n`);
  });

  it.each([
    [['simulat'], '"simulat" is not a command: did you mean simulate?'],
    [['package.json'], 'name a command before "package.json", such as serve or simulate'],
    [['--port', '70000'], '--port takes a number from 0 to 65535, not "70000"'],
    [['grade', '-', '-'], '"-" is given twice, but standard input can be read only once'],
    [['link', '#v1/raft', '--bass'], "Unknown option '--bass': did you mean --base?"],
  ])('refuses %j in one line', (args, message) => {
    expect(lightcone(args)).toEqual({ status: 2, stdout: '', stderr: `${message}\n` });
  });
});

describe('standard input', () => {
  it('carries a link to simulate, and its trace to check-history', () => {
    const link = lightcone(['link', '-'], Buffer.from('\ufeffraft duration=1s\r\n@500ms C1 write x=é', 'utf16le'));
    const trace = lightcone(['simulate', '-', '--out', '-'], link.stdout);
    expect(JSON.parse(trace.stdout).operations).toMatchObject([{ value: 'é' }]);
    const verdict = lightcone(['check-history', '-', '--model', 'linearizable'], trace.stdout);
    expect(JSON.parse(verdict.stdout)).toMatchObject({ verdict: 'holds', operations: 1 });
  });

  it('carries the results of several shards to explore --merge', () => {
    const shard = (part: string) =>
      lightcone(['explore', '#v1/raft_duration=1s', '--find=split-vote', `--shard=${part}`, '--json']).stdout;
    const lines = [shard('1/2'), shard('2/2')];
    expect(lines).not.toContain('');
    expect(lines).toContain(lightcone(['explore', '--merge', '-'], lines.join('')).stdout);
  });

  it.each([
    ['#'.repeat(300_000), 'standard input is larger than 256 KiB\n'],
    ['[{:process 0, :type :invoke, :f :read}]', 'standard input is a history of operations: check-history takes it\n'],
  ])('is named in an error: %#', (input, stderr) => {
    expect(lightcone(['simulate', '-'], input)).toEqual({ status: 2, stdout: '', stderr });
  });
});

describe('progress', () => {
  afterEach(() => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
  });

  it.each([
    ['explain - --map crash', /row 1 of 3.*row 3 of 3/s, /runs tried, all with seed 1\. .* may differ\.\n$/],
    ['draw - --view map', /Drawing the fault map/, /The numbers mark/],
  ])('is shown by %s', (words, progress, result) => {
    const slowTerminal = 'let now = 0; performance.now = () => now += 50; process.stderr.isTTY = true';
    const { stdout, stderr } = runProgram(
      process.execPath,
      ['--import', `data:text/javascript,${slowTerminal}`, COMMAND, ...words.split(' ')],
      { input: 'zookeeper duration=500ms processes=3\n@50ms C1 lock', env: { ...process.env, TERM: 'xterm' } },
    );
    expect(stderr).toMatch(progress);
    expect(stdout).toMatch(result);
  });

  it('is shown on a terminal only, and erased before a message', () => {
    const written: string[] = [];
    const stderr = { isTTY: false, columns: 20, write: (text: string) => written.push(text) };
    vi.spyOn(process, 'stderr', 'get').mockReturnValue(stderr);
    vi.spyOn(performance, 'now').mockReturnValue(5000);
    vi.stubEnv('TERM', 'xterm');
    showProgress('in a pipe');
    stderr.isTTY = true;
    showProgress('Searching: 1 of 400 runs');
    showProgress('too soon after');
    printError('done');
    expect(written).toEqual(['\rSearching: 1 of 400\x1b[K', '\r\x1b[K', 'done\n']);
  });
});
