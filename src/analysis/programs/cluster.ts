/** A live test: sets up the nodes, starts load and faults, and routes messages. Its caller moves the clock. */
import { assert, present } from '../../core/base/assert.ts';
import { abridged, secondsText } from '../../core/base/words.ts';
import type { Fault, Micros, TrueTime } from '../../core/model/scenario.ts';
import { aimedAt, endOf } from '../../core/sim/engine/script.ts';
import { hash } from '../../core/sim/randomness.ts';
import type { ProcessStatus } from '../../core/sim/world.ts';
import { isJsonObject } from './exact-json.ts';
import { faultsProblem } from './faults.ts';
import { MAX_DURATION, MAX_LOG_CHARACTERS } from './limits.ts';
import { type Answer, Calls, REQUEST_TIMEOUT } from './live/calls.ts';
import { Clients, type Phase } from './live/clients.ts';
import { EarlyChecks } from './live/early-checks.ts';
import { LiveNode } from './live/live-node.ts';
import { LiveServices } from './live/live-services.ts';
import { type Message, messageOf } from './live/message.ts';
import { NodeLog } from './live/node-log.ts';
import { Recorder } from './live/recorder.ts';
import type { Complaint, Mistake } from './mistake.ts';
import { nemesisFaults } from './nemesis.ts';
import type { Span } from './nemesis-steps.ts';
import type { Processes, StartProgram } from './program.ts';
import { delayRangeOf, type Setup, typeOf } from './runtime.ts';
import { SERVICE_NAMES } from './services/services.ts';
import { clientsOf, isClient, loadLengthOf, nodesOf, settingsProblem, type TestSettings } from './settings.ts';
import type { Tape } from './tape.ts';
import type { Body } from './workloads/workload.ts';
import { WORKLOADS } from './workloads/workloads.ts';

const INIT_TIMEOUT: Micros = 10_000_000;
const MAX_LINE_SHOWN = 300;

export interface RunOptions {
  /** The program's name, for display. */
  readonly program?: string | undefined;
  /** They replace the nemesis, and must pass `faultsProblem`. Times are as on a tape. */
  readonly faults?: readonly Fault[] | undefined;
  readonly onProgress?: ((progress: Progress) => void) | undefined;
  /** Gets a sentence when the run is heading for a limit. */
  readonly onWarning?: ((text: string) => void) | undefined;
  readonly onLog?: ((node: string, text: string) => void) | undefined;
  readonly onMessage?: ((event: 'send' | 'receive', line: string) => void) | undefined;
}

export interface Progress {
  readonly at: TrueTime;
  /** When the run will probably end. */
  readonly expected: TrueTime;
  readonly phase: Phase;
  readonly operations: number;
}

interface NodeRecord {
  readonly id: string;
  /** The client that sends its `init`. */
  readonly client: string;
  readonly log: NodeLog;
  status: ProcessStatus;
  starts: number;
  live?: LiveNode;
}

export class Cluster {
  private setup: Setup;
  private readonly options: RunOptions;
  private readonly startProgram: StartProgram;
  private readonly realProcesses: Processes | undefined;
  private readonly recorder: Recorder;
  private readonly calls: Calls;
  private readonly clients: Clients;
  private readonly names: ReadonlySet<string>;
  private readonly nodes = new Map<string, NodeRecord>();
  private readonly services: LiveServices;
  private readonly earlyChecks: EarlyChecks;
  /** Every process that a message was sent to. */
  private readonly addressed = new Set<string>();

  /** `realProcesses` is given in real time, where faults must reach the operating system. */
  constructor(settings: TestSettings, start: StartProgram, options: RunOptions, realProcesses?: Processes) {
    const { program = 'program', faults = [] } = options;
    const problem = settingsProblem(settings) ?? faultsProblem(settings, faults);
    assert(problem === undefined, `a test is checked before it runs: ${problem}`);
    this.options = options;
    this.startProgram = start;
    this.realProcesses = realProcesses;
    this.setup = {
      program,
      settings,
      services: SERVICE_NAMES,
      delay: delayRangeOf(settings, realProcesses === undefined),
      faults: faults.filter((fault) => aimedAt(fault) !== undefined),
      duration: MAX_DURATION,
    };
    this.recorder = new Recorder(this.setup, {
      onSend: ({ dest, line }) => {
        this.addressed.add(dest);
        options.onMessage?.('send', line);
      },
      onReceive: (message, sender) => this.route(message, sender),
      onFault: () => this.followFaults(),
    });
    this.calls = new Calls(this.recorder);
    this.clients = new Clients(settings, this.recorder, this.calls);
    this.names = new Set([...nodesOf(settings), ...SERVICE_NAMES, ...clientsOf(settings)]);
    this.services = new LiveServices(settings, this.clients);
    this.earlyChecks = new EarlyChecks(settings, this.recorder, this.clients, options.onWarning);
    for (const [index, id] of nodesOf(settings).entries()) {
      const log = new NodeLog(MAX_LOG_CHARACTERS / settings.nodeCount);
      this.nodes.set(id, { id, client: `c${index % settings.concurrency}`, log, status: 'up', starts: 0 });
    }
    this.recorder.setTimer('setup', 0, () => this.setUp());
  }

  /** Takes every step up to `until`. Returns the time of the next one, or undefined if the run is over. */
  advance(until: TrueTime): TrueTime | undefined {
    this.earlyChecks.check();
    return this.recorder.advance(until);
  }

  reportProgress(at: TrueTime): void {
    const { expectedEnd, phase, tasks } = this.clients;
    this.options.onProgress?.({ at, expected: Math.max(at, expectedEnd), phase, operations: tasks.length });
  }

  wake(node: string, at: TrueTime): void {
    this.nodes.get(node)?.live?.wake(at);
  }

  log(node: string, lines: readonly string[], at: TrueTime = this.recorder.now): void {
    for (const text of lines) {
      this.nodes.get(node)?.log.add({ at, node, text });
      this.options.onLog?.(node, text);
    }
  }

  stop(why: string): void {
    this.recorder.stop(why);
  }

  tape(): Tape {
    const end = present(this.recorder.end, 'end of the run');
    const duration = Math.max(this.recorder.now, 1);
    return {
      ...this.setup,
      repeatable: this.realProcesses === undefined,
      services: SERVICE_NAMES.filter((name) => this.addressed.has(name)),
      duration,
      turns: this.recorder.turns,
      log: [...this.nodes.values()]
        .flatMap(({ log }) => log.lines())
        .map((line) => (line.at > duration ? { ...line, at: duration } : line))
        .sort((a, b) => a.at - b.at),
      mistake: end.kind === 'mistake' ? this.mistakeOf(end.node, end.complaint) : undefined,
      stopped: end.kind === 'stopped' ? end.why : undefined,
    };
  }

  private mistakeOf(node: string, { kind, detail, line }: Complaint): Mistake {
    const log = this.nodes.get(node)?.log.lastLines() ?? [];
    return { kind, node, at: this.recorder.now, detail, line: line && abridged(line, MAX_LINE_SHOWN), log };
  }

  /** Every node answers `init`, then every node answers the workload's setup, then the load begins. */
  private setUp(): void {
    const { settings } = this.setup;
    const body = WORKLOADS[settings.workload].setup?.(settings);
    this.onAllNodes(
      (node, done) => this.startNode(node, ['init'], done),
      () => {
        if (body === undefined) this.startLoad();
        else
          this.onAllNodes(
            (node, done) => this.demand(node, body, done),
            () => this.startLoad(),
          );
      },
    );
  }

  private onAllNodes(begin: (node: NodeRecord, done: () => void) => void, next: () => void): void {
    let waiting = this.nodes.size;
    const done = () => {
      waiting -= 1;
      if (waiting === 0) this.recorder.setTimer('setup', this.recorder.now, next);
    };
    for (const node of this.nodes.values()) begin(node, done);
  }

  /** A node that starts again gets the workload's setup again. A repeatable run that is not hard keeps its hash. */
  private restartNode(node: NodeRecord): void {
    const { settings } = this.setup;
    const body = settings.hard || this.realProcesses ? WORKLOADS[settings.workload].setup?.(settings) : undefined;
    if (body === undefined) this.startNode(node, ['init']);
    else this.startNode(node, ['init', typeOf(body)], () => this.demand(node, body));
  }

  private startNode(node: NodeRecord, awaited: readonly string[], done?: () => void): void {
    const { id } = node;
    const { settings } = this.setup;
    const program = this.startProgram(id, hash(settings.seed, `${id}/start/${node.starts++}`));
    node.live = new LiveNode(id, program, awaited, {
      recorder: this.recorder,
      processes: this.names,
      log: this.log.bind(this),
    });
    this.demand(node, { type: 'init', node_id: id, node_ids: nodesOf(settings) }, done);
  }

  /** Sends a request that must succeed. */
  private demand({ id: node, client }: NodeRecord, body: Body, done?: () => void): void {
    const { recorder } = this;
    const type = typeOf(body);
    const kind = type === 'init' ? 'no-init-ok' : 'no-setup-ok';
    const timeout = type === 'init' ? INIT_TIMEOUT : REQUEST_TIMEOUT;
    const sentAt = recorder.now;
    const onEnd = (answer: Answer | undefined): void => {
      if (answer?.body.type === `${type}_ok`) done?.();
      else if (answer !== undefined)
        recorder.blame(node, { kind, detail: `did not answer "${type}" with "${type}_ok"`, line: answer.line });
      else if (!this.setup.faults.some((fault) => (endOf(fault) ?? MAX_DURATION) > sentAt && fault.at <= recorder.now))
        recorder.blame(node, { kind, detail: `did not answer "${type}" in ${secondsText(timeout)}` });
      else if (this.clients.phase === 'setup') recorder.stop(`a fault may have kept ${node} from answering "${type}"`);
      else if (this.isWaitingForInit(node)) recorder.stop(`a fault kept "init" from reaching ${node}`);
    };
    recorder.setTimer(`${node}/${type}`, sentAt, () => this.calls.start({ client, node, body, timeout, onEnd }));
  }

  private isWaitingForInit(id: string): boolean {
    const node = this.nodes.get(id);
    return node?.status === 'up' && node.live?.isWaitingForInit === true;
  }

  private startLoad(): void {
    const { settings } = this.setup;
    // Whole milliseconds keep the faults' times readable.
    const at = 1000 * (Math.floor(this.recorder.now / 1000) + 1);
    const load = { at, until: at + loadLengthOf(settings) };
    const faults = this.options.faults?.map((fault) => fitted(fault, load)) ?? nemesisFaults(settings, load);
    this.setup = { ...this.setup, faults };
    this.recorder.kernel.setFaults(faults);
    this.clients.start(load, Math.max(0, ...faults.map((fault) => endOf(fault) ?? fault.at)));
  }

  private followFaults(): void {
    for (const node of this.nodes.values()) {
      const before = node.status;
      node.status = this.recorder.kernel.statusOf(node.id);
      if (node.status === before) continue;
      if (before === 'crashed') this.restartNode(node);
      else if (node.status === 'crashed') this.realProcesses?.kill(node.id);
      else if (node.status === 'paused') this.realProcesses?.pause(node.id);
      else this.realProcesses?.resume(node.id);
      node.live?.updateTimer();
    }
  }

  private route(message: Message, sender: string): void {
    const { src, dest, body, line } = message;
    this.options.onMessage?.('receive', line);
    const node = this.nodes.get(dest);
    if (isClient(sender)) this.services.noteRequestTo(dest);
    if (node !== undefined) node.live?.receive(message);
    else if (isClient(dest)) this.calls.receive(message, sender);
    else if (isJsonObject(body)) this.recorder.send(dest, messageOf(dest, src, this.services.answer(dest, src, body)));
  }
}

/** No fault begins before the load. One without an end ends with the load, because final reads assume recovery. */
function fitted(fault: Fault, load: Span): Fault {
  if (aimedAt(fault) !== undefined) return fault;
  const at = Math.max(fault.at, load.at);
  const end = fault.kind === 'restart' ? {} : { until: Math.max(endOf(fault) ?? load.until, at) };
  return { ...fault, at, ...end };
}
