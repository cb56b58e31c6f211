/** The knobs of NTP; durations in µs. */
import { defineOptions, MS, type OptionsOf, type Scenario } from '../../toolkit.ts';

export const options = defineOptions({
  servers: {
    kind: 'integer',
    title: 'Servers',
    hint: 'The first processes are time servers. The others are clients and ask all of them.',
    fallback: 1,
    min: 1,
    max: 8,
    ceiling: { of: (processes) => processes.length - 1, because: 'at least one process is a client' },
  },
  poll: {
    title: 'Poll interval',
    hint: 'Time between two rounds of a client. In practice 64 s to 17 min.',
    fallback: 1000 * MS,
    perProcess: true,
    usedBy: clientsOf,
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits for replies. Then it decides with those it has.',
    fallback: 500 * MS,
    perProcess: true,
    usedBy: clientsOf,
  },
  processing: {
    title: 'Processing time',
    hint: 'How long a server works on one request: T3 − T2 if no other request waits.',
    fallback: MS,
    min: 0,
    max: 1000 * MS,
    perProcess: true,
    usedBy: ({ processes, options }) => processes.slice(0, Math.min(Number(options.servers), processes.length - 1)),
  },
  mode: {
    title: 'Correction',
    hint: 'Slew: the clock runs slightly faster or slower until it is right. Step: it jumps.',
    fallback: 'slew',
    choices: ['slew', 'step'],
  },
  threshold: {
    title: 'Step threshold',
    hint: 'Errors from this size on are stepped, smaller ones are slewed.',
    fallback: 128 * MS,
    needs: { option: 'mode', values: ['slew'] },
  },
  slewRate: {
    kind: 'integer',
    unit: 'ppm',
    title: 'Slew rate, ppm',
    hint: 'How much faster or slower a clock runs while it is slewed. ntpd: 500, chrony: 83 333.',
    fallback: 50_000,
    min: 1,
    max: 90_000,
    needs: { option: 'mode', values: ['slew'] },
    perProcess: true,
    usedBy: clientsOf,
  },
  tolerance: {
    kind: 'integer',
    unit: 'ppm',
    title: 'Frequency tolerance, ppm',
    hint: 'The drift that a client assumes for its clock. Its maximum error grows at this rate between rounds.',
    fallback: 15,
    min: 0,
    max: 100_000,
    perProcess: true,
    usedBy: clientsOf,
  },
});

export type NtpOptions = OptionsOf<typeof options>;

function clientsOf({ processes, options }: Pick<Scenario, 'processes' | 'options'>): readonly string[] {
  return processes.slice(Math.min(Number(options.servers), processes.length - 1));
}
