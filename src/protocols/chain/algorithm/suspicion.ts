/** The control plane can be made to suspect a server: by hand, and where every order is tried and clocks stand still. */
import { ok, optionsGiven, type ProcessId, type ProtocolSpec, type WithReading } from '../../toolkit.ts';
import { isController } from './configuration.ts';

export type Suspicion = { readonly type: 'suspicion'; readonly server: ProcessId } & WithReading;

export const suspicion = {
  prompts: (process, processes) =>
    (isController(process) ? processes.filter((other) => !isController(other)) : []).map((server) => ({
      name: `suspect${server}`,
      title: `Suspect ${server}`,
      isTimeout: true,
      event: { type: 'suspicion', server },
    })),
  withoutTime: (scenario) => {
    const { processes } = scenario;
    if (processes.every((id) => isController(id) || optionsGiven(scenario, id).lease === 0))
      return ok(
        'Without leases a timeout can take any server out of the chain, but reads that need a lease are not answered.',
      );
    const who =
      processes.filter(isController).length > 1
        ? 'a replicated control plane takes no server out of the chain'
        : 'a server is taken out of the chain only before it has a lease, and before the control plane restarts';
    return ok(
      `Whether a lease ends in time depends on clocks and is not checked: ${who}. With lease=0ms any server can be taken out.`,
    );
  },
} satisfies Partial<ProtocolSpec>;
